package io.nodewright.engine.status;

import java.util.Collection;
import java.util.List;

/// Derives the overall status of a NodeWright from these inputs. The first rule that applies wins.
///
/// @param policyMissing whether its DeploymentPolicy does not exist
/// @param behindBarrier whether it waits for a NodeWright with `sequencing: all` and a lower
///   priority number
/// @param nodes the statuses of the selected nodes
/// @param everyNodeComplete also true if there are no nodes
public record RollUp(
    boolean paused,
    boolean disabled,
    boolean policyMissing,
    boolean behindBarrier,
    Collection<Status> nodes,
    boolean everyNodeComplete) {

  public RollUp {
    nodes = List.copyOf(nodes);
  }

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
    // These statuses are in order of precedence.
    for (Status status :
        List.of(Status.IN_PROGRESS, Status.ERRORING, Status.BLOCKED, Status.WAITING)) {
      if (nodes.contains(status)) {
        return status;
      }
    }
    return Status.UNKNOWN;
  }
}
