/// Corrects, in the background, the node labels that all NodeWrights share, for example after a
/// NodeWright is deleted.
@NullMarked
package io.nodewright.controller.labels;

import org.jspecify.annotations.NullMarked;
