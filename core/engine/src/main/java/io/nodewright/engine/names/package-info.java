/// Array-backed maps by name, for decisions about thousands of nodes, which iterate in order far
/// more often than they look up a key. Also has a stable string hash.
@NullMarked
package io.nodewright.engine.names;

import org.jspecify.annotations.NullMarked;
