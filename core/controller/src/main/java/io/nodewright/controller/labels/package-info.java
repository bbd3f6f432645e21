/// Writes the node labels that no single reconcile is responsible for.
@NullMarked
package io.nodewright.controller.labels;

import org.jspecify.annotations.NullMarked;
