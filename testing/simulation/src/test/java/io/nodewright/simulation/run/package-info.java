/// Tests that run scenarios: fixed ranges of seeds, determinism, shrinking, and mutants that must
/// be caught.
@NullMarked
package io.nodewright.simulation.run;

import org.jspecify.annotations.NullMarked;
