/// The runtime-required taint: which new nodes get it, when it is removed, and whether a cordon
/// replaces it.
@NullMarked
package io.nodewright.engine.gate;

import org.jspecify.annotations.NullMarked;
