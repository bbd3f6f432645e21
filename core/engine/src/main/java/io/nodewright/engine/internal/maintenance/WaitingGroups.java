package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A NodeWright's nodes that wait for a slot, by their `groupBy` label. Soaks end one by one, so a
/// group that took each slot as it became free would be split. It waits only for soaks, because any
/// other slot may be held indefinitely.
final class WaitingGroups {

  private final String label;
  private final SortedMap<String, List<NodeView>> byValue = new TreeMap<>();

  WaitingGroups(NodeWrightView nodeWright, Stream<NodeView> waiting) {
    label = nodeWright.spec().rollout().scheduling().groupBy();
    if (!label.isEmpty()) {
      waiting
          .filter(node -> !node.ignored() && !value(node).isEmpty())
          .forEach(node -> byValue.computeIfAbsent(value(node), _ -> new ArrayList<>()).add(node));
    }
  }

  /// Whether the node should leave a free slot unused until the rest of its group fits too.
  boolean awaitsSoak(NodeView node, PolicyLedger ledger) {
    return of(node).size() > 1 && ledger.fitsOnlyAfterSoak(of(node));
  }

  /// The waiting nodes of the node's group; none if it has no group.
  List<NodeView> of(NodeView node) {
    return byValue.getOrDefault(value(node), List.of());
  }

  private String value(NodeView node) {
    return node.labels().getOrDefault(label, "");
  }
}
