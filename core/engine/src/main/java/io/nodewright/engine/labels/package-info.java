/// Decides the node labels that belong to no single NodeWright.
@NullMarked
package io.nodewright.engine.labels;

import org.jspecify.annotations.NullMarked;
