package io.nodewright.engine.status;

import java.util.Collection;
import java.util.List;

/// The status of a NodeWright: the first rule that applies.
///
/// @param paused it is paused
/// @param disabled it is disabled
/// @param policyMissing its policy does not exist
/// @param behindBarrier an unfinished `sequencing: all` of a smaller priority number holds it
/// @param nodes statuses of the nodes in scope
/// @param everyNodeComplete every package is complete on all of them, or there is none
public record RollUp(
    boolean paused,
    boolean disabled,
    boolean policyMissing,
    boolean behindBarrier,
    Collection<Status> nodes,
    boolean everyNodeComplete) {

  /// Copies the statuses.
  public RollUp {
    nodes = List.copyOf(nodes);
  }

  /// The status.
  public Status status() {
    if (paused) {
      return Status.PAUSED;
    }
    if (policyMissing && !disabled) {
      return Status.BLOCKED;
    }
    if (everyNodeComplete) {
      return Status.COMPLETE;
    }
    if (disabled) {
      return Status.DISABLED;
    }
    if (behindBarrier) {
      return Status.WAITING;
    }
    // In order of precedence.
    for (Status status :
        List.of(Status.IN_PROGRESS, Status.ERRORING, Status.BLOCKED, Status.WAITING)) {
      if (nodes.contains(status)) {
        return status;
      }
    }
    return Status.UNKNOWN;
  }
}
