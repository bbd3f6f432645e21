/// The ordered lists of the checks that can hold a node or a batch.
@NullMarked
package io.nodewright.engine.internal.checks;

import org.jspecify.annotations.NullMarked;
