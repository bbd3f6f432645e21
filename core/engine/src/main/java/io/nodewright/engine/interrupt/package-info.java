/// What interrupts a node owes, which packages share one, who hosts it, and what its Job's outcome
/// means for each of them. Decides on the record and the spec of one node alone.
@NullMarked
package io.nodewright.engine.interrupt;

import org.jspecify.annotations.NullMarked;
