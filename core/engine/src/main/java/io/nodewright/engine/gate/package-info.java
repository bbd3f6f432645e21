/// The runtime-required taint, which keeps workloads off a node until its required packages are
/// complete: which nodes get the taint, when it is removed, and whether a cordon replaces it.
@NullMarked
package io.nodewright.engine.gate;

import org.jspecify.annotations.NullMarked;
