package io.nodewright.api.internal.edit;

import io.nodewright.api.Keys;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/// Makes a reset keep or restart the order number (`SKYHOOK_NODE_ORDER`) of each node. The number
/// changes in the same patch as the node's reset, because the operator may start work on one node
/// while others are still being reset.
public final class NodeOrderEdit {

  private NodeOrderEdit() {}

  /// Each node keeps its position in the node order.
  public static NodeChange keeping(String nodeWright, NodeChange reset) {
    return with(nodeWright, reset, rollout -> rollout.withOrderKept(true));
  }

  /// Restarts the node order, so that the next node to start gets position 0.
  ///
  /// @param nodes all nodes of the cluster
  /// @param packages selects the packages whose order restarts, by name
  public static NodeChange restarting(
      String nodeWright,
      NodeChange reset,
      Collection<NodeSummary> nodes,
      Predicate<String> packages) {
    SortedMap<String, Integer> latest = new TreeMap<>();
    for (NodeSummary node : nodes) {
      node.rollout(nodeWright)
          .orders()
          .forEach((name, order) -> latest.merge(name, order.rollout(), Math::max));
    }
    latest.keySet().removeIf(packages.negate());
    return with(
        nodeWright,
        reset,
        rollout -> {
          RolloutRecord restarted = rollout;
          for (Map.Entry<String, Integer> each : latest.entrySet()) {
            restarted = restarted.withOrder(each.getKey(), NodeOrder.reset(each.getValue()));
          }
          return restarted;
        });
  }

  private static NodeChange with(
      String nodeWright, NodeChange reset, UnaryOperator<RolloutRecord> edit) {
    return node -> {
      PlannedEdit step = reset.plan(node);
      RolloutRecord stored = node.rollout(nodeWright);
      RolloutRecord edited = edit.apply(stored);
      if (step instanceof PlannedEdit.Change change && !edited.equals(stored)) {
        ObjectNode annotations = NodeStatePatches.annotations(change.patch());
        if (!annotations.has(Keys.rollout(nodeWright))) {
          annotations.put(Keys.rollout(nodeWright), RolloutAnnotation.write(edited));
        }
      }
      return step;
    };
  }
}
