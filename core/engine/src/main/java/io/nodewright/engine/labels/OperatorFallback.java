package io.nodewright.engine.labels;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Status;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Decides when a node no longer needs its fallback replica, an extra operator pod run by a
/// DaemonSet. The operator starts a fallback before it drains a node that runs one of its own pods,
/// because the Deployment's replacement pod cannot start on a cordoned node.
public final class OperatorFallback {
  private OperatorFallback() {}

  /// A pod of the operator's Deployment that has not finished and is not terminating.
  ///
  /// @param node empty until it is scheduled
  public record Replica(String node, boolean ready) {}

  /// Whether the node has the label [NodeLabels#OPERATOR_FALLBACK].
  public static boolean isOn(NodeView node) {
    return node.labels().containsKey(NodeLabels.OPERATOR_FALLBACK);
  }

  /// The edit that starts a fallback replica.
  public static NodeEdit.Relabel start(Instant now) {
    return new NodeEdit.Relabel(new TreeMap<>(Map.of(NodeLabels.OPERATOR_FALLBACK, "true")), now);
  }

  /// The edit that stops the fallback replica.
  public static NodeEdit.Relabel stop(Instant now) {
    return new NodeEdit.Relabel(
        new TreeMap<>(Map.of(NodeLabels.OPERATOR_FALLBACK, NodeRecord.ABSENT)), now);
  }

  /// Whether stopping this node's fallback could leave the operator with no running replica.
  public static boolean needed(FleetSnapshot snapshot, NodeView node, List<Replica> replicas) {
    boolean workAhead =
        NodeCordon.heldByAny(node)
            || NodeLabels.status(snapshot, node, Map.of())
                .filter(each -> each != Status.COMPLETE)
                .isPresent();
    if (node.unschedulable() && workAhead) {
      return replicas.stream().anyMatch(each -> each.node().equals(node.name()))
          || replicas.stream()
              .noneMatch(each -> each.ready() && schedulable(snapshot, each.node()));
    }
    // Keep the fallback only while no Deployment pod is ready. Never keep it on an idle,
    // schedulable node, where it may hold the capacity or ports that a Deployment pod needs.
    return (node.unschedulable() || workAhead) && replicas.stream().noneMatch(Replica::ready);
  }

  private static boolean schedulable(FleetSnapshot snapshot, String name) {
    NodeView node = snapshot.nodes().get(name);
    return node != null && !node.unschedulable();
  }
}
