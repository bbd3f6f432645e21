/// Array-backed sorted maps with string keys, and a stable string hash. The maps suit decisions
/// about thousands of nodes, which iterate in order far more often than they look up a key.
@NullMarked
package io.nodewright.engine.names;

import org.jspecify.annotations.NullMarked;
