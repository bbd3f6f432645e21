package io.nodewright.simulation.fault;

import java.time.Instant;

/// Describes one run of an init container to a [FaultPlan]. The NodeWright, package, version and
/// stage are empty for a Pod that the operator did not create.
///
/// @param earlier how often this step of this package stage has started on this machine before
/// @param at when the container starts
public record StepInfo(
    PodInfo pod,
    String nodeWright,
    String packageName,
    String version,
    String stage,
    Step step,
    int earlier,
    Instant at) {

  public String node() {
    return pod.node();
  }

  /// The init containers of the operator's Pods.
  public enum Step {
    /// Copies the package to the host.
    COPY,
    /// Runs the stage's scripts.
    WORK,
    /// Runs the stage's checks.
    CHECK,
    /// Runs an interrupt.
    INTERRUPT
  }
}
