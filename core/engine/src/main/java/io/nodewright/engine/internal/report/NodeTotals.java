package io.nodewright.engine.internal.report;

import io.nodewright.engine.internal.plan.NodePlan;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.status.Status;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/// What the plans of all nodes add up to.
///
/// @param found the statuses that occur
/// @param blocked how many of the nodes that are not `complete` are blocked
/// @param settled whether no node has anything left to run
public record NodeTotals(
    EnumSet<Status> found,
    ByName<Status> statuses,
    ByName<NodeState.Known> states,
    List<String> complete,
    int inProgress,
    int blocked,
    boolean settled) {

  public static NodeTotals of(ByName<NodePlan> plans) {
    ByName.Builder<Status> statusOf = new ByName.Builder<>(plans);
    ByName.Builder<NodeState.Known> stateOf = new ByName.Builder<>(plans);
    List<String> complete = new ArrayList<>(plans.size());
    EnumSet<Status> found = EnumSet.noneOf(Status.class);
    int inProgress = 0;
    int blocked = 0;
    boolean settled = true;
    for (int position = 0; position < plans.size(); position++) {
      String name = plans.name(position);
      NodePlan plan = plans.value(position);
      Status status = plan.status();
      statusOf.add(name, status);
      found.add(status);
      inProgress += status == Status.IN_PROGRESS || status == Status.ERRORING ? 1 : 0;
      if (plan.published() instanceof NodeState.Known known && !known.entries().isEmpty()) {
        stateOf.add(name, known);
      }
      settled &= plan.settled();
      if (plan.complete()) {
        complete.add(name);
      } else if (status == Status.BLOCKED) {
        blocked++;
      }
    }

    return new NodeTotals(
        found, statusOf.build(), stateOf.build(), complete, inProgress, blocked, settled);
  }
}
