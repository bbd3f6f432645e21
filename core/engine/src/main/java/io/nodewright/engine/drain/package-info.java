/// The rules for cordoning and draining a node before an interrupt: who owns the cordon, which pods
/// to wait for, evict or delete, and whether the node is uncordoned afterwards. They are pure
/// functions of one node's state.
@NullMarked
package io.nodewright.engine.drain;

import org.jspecify.annotations.NullMarked;
