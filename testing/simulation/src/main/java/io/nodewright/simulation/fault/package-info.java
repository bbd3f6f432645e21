/// The fault injection interface, which the simulated cluster calls and a scenario implements. This
/// package only describes faults and does not carry them out.
@NullMarked
package io.nodewright.simulation.fault;

import org.jspecify.annotations.NullMarked;
