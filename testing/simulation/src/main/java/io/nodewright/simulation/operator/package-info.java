/// Runs the production controller in the simulated cluster: implementations of its ports, and
/// operator processes that crash, freeze and fail over.
@NullMarked
package io.nodewright.simulation.operator;

import org.jspecify.annotations.NullMarked;
