package io.nodewright.api.admission;

import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Warns when `spec.rollout.groupBy` cannot keep nodes together.
public final class GroupWarning {
  private GroupWarning() {}

  /// The warning, if any, given all nodes in the cluster.
  public static Optional<String> of(NodeWrightView nodeWright, Collection<NodeView> nodes) {
    String label = nodeWright.spec().rollout().scheduling().groupBy();
    if (label.isEmpty()) {
      return Optional.empty();
    }
    List<String> values =
        nodes.stream()
            .map(NodeView::labels)
            .filter(nodeWright.spec().nodeSelector()::matches)
            .map(labels -> labels.getOrDefault(label, ""))
            .toList();
    SortedMap<String, Integer> sizes = new TreeMap<>();
    values.stream()
        .filter(value -> !value.isEmpty())
        .forEach(value -> sizes.merge(value, 1, Integer::sum));
    if (sizes.isEmpty() && !values.isEmpty()) {
      return Optional.of("rollout.groupBy has no effect: no selected node has the label " + label);
    }
    int budget = nodeWright.spec().budget().ceiling(values.size());
    return sizes.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .filter(largest -> budget > 0 && largest.getValue() > budget)
        .map(
            largest ->
                "rollout.groupBy: %s=%s has %d nodes, but interruptionBudget allows %d at a time; raise the budget to take them together"
                    .formatted(label, largest.getKey(), largest.getValue(), budget));
  }
}
