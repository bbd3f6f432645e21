/// Decides the node labels that all NodeWrights share.
@NullMarked
package io.nodewright.engine.labels;

import org.jspecify.annotations.NullMarked;
