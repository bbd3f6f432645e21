/// Disables one safeguard at a time, to show that the invariants notice. Mutants wrap the engine
/// and the API port; production code has no such switches.
@NullMarked
package io.nodewright.simulation.mutant;

import org.jspecify.annotations.NullMarked;
