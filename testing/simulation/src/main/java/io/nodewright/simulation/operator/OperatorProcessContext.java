package io.nodewright.simulation.operator;

import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Evictor;
import io.nodewright.simulation.time.EventQueue;

/// The parts of the simulated cluster that an operator process uses.
///
/// @param faults the faults between the process and the API server
/// @param origin tells the invariants when the operator decided to make the current write
public record OperatorProcessContext(
    EventQueue queue,
    ApiServer server,
    Evictor evictor,
    FaultPlan faults,
    FaultCounts counts,
    WriteDecisionTime origin) {}
