/// Decides which nodes may start work, by running the checks and the batch algorithm.
@NullMarked
package io.nodewright.engine.internal.admission;

import org.jspecify.annotations.NullMarked;
