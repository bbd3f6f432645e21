/// Disables one safeguard at a time, to show that the invariants notice. Each such "mutant" wraps
/// the engine or the API client; production code has no such switches.
@NullMarked
package io.nodewright.simulation.mutant;

import org.jspecify.annotations.NullMarked;
