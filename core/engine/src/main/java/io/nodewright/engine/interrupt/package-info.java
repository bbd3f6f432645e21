/// The rules for interrupts: which one a node needs, which packages share it, and what its Job's
/// result means for each of them. They depend only on the spec and on one node's state.
@NullMarked
package io.nodewright.engine.interrupt;

import org.jspecify.annotations.NullMarked;
