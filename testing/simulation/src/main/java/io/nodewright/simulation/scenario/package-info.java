/// Scenarios, generated from a seed: the nodes, the NodeWrights, and timed disturbances. Any
/// disturbance can be removed without changing the others, so a failing scenario can be minimized.
@NullMarked
package io.nodewright.simulation.scenario;

import org.jspecify.annotations.NullMarked;
