package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.scheduling.RolloutNodes;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;

/// Decides about a node under a MaintenancePolicy that an earlier NodeWright holds back only
/// because of other nodes or of a health check. That NodeWright may need this node's slot, so
/// keeping the slot while waiting could deadlock: work that has begun finishes, and a mere cordon
/// is released.
public final class OrderBypass {
  private OrderBypass() {}

  /// Whether the node's work continues. Its health checks are part of it, and so is their fix.
  public static boolean passes(NodeContext node) {
    boolean begun = node.health().unhealthy() || (usesBudget(node) && MaintenanceCheck.begun(node));
    return begun && earlierFinishedHere(node);
  }

  /// Whether a node that the order holds gives up its cordon.
  public static boolean releases(NodeContext node) {
    return node.record().cordons()
        && !MaintenanceCheck.begun(node)
        && usesBudget(node)
        && earlierFinishedHere(node);
  }

  /// A cordoned node is unavailable even without a slot, as an exempt one is.
  private static boolean usesBudget(NodeContext node) {
    return node.context().seen().maintenancePolicies().values().stream()
        .anyMatch(
            policy ->
                policy.status().slots().containsKey(node.name())
                    || policy.spec().nodeSelector().matches(node.node().labels()));
  }

  private static boolean earlierFinishedHere(NodeContext node) {
    ReconcileContext context = node.context();
    FleetSnapshot seen = context.seen();
    return seen.nodeWrights().values().stream()
        .filter(other -> other.place().compareTo(context.view().place()) < 0)
        .filter(other -> other.spec().nodeSelector().matches(node.node().labels()))
        .map(
            other -> new NodeContext(new ReconcileContext(seen, other, context.now()), node.node()))
        .allMatch(OrderBypass::finishedHere);
  }

  private static boolean finishedHere(NodeContext earlier) {
    NodeWrightView view = earlier.context().view();
    return !view.paused()
        && (view.disabled() || earlier.settled() || RolloutNodes.leftAlone(earlier));
  }
}
