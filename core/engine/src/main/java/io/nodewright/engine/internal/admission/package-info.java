/// Decides which nodes may start work: the ordered checks, then the batches.
@NullMarked
package io.nodewright.engine.internal.admission;

import org.jspecify.annotations.NullMarked;
