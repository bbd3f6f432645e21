package io.nodewright.cli.plan;

import io.nodewright.engine.snapshot.NodeView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Splits the node groups of `groupBy` into small and large ones for a [NodeSample]. A small group
/// is shown to the engine or hidden as a whole. A large group is always shown, but with only some
/// of its nodes.
final class NodeGroups {
  private final Map<String, List<String>> small = new HashMap<>();
  private final Map<String, String> large = new HashMap<>();

  /// @param label empty for no groups
  /// @param nodes in name order
  NodeGroups(String label, Collection<NodeView> nodes) {
    Map<String, List<String>> byValue = new HashMap<>();
    for (NodeView node : nodes) {
      byValue
          .computeIfAbsent(node.labels().getOrDefault(label, ""), _ -> new ArrayList<>())
          .add(node.name());
    }
    byValue.remove("");
    byValue.forEach(
        (value, names) -> {
          if (names.size() > Math.sqrt(nodes.size())) {
            names.forEach(name -> large.put(name, value));
          } else {
            names.forEach(name -> small.put(name, names));
          }
        });
  }

  /// The nodes that are shown or hidden with this one, including itself, in name order.
  List<String> sampledWith(String node) {
    return small.getOrDefault(node, List.of(node));
  }

  /// The label's value if the node is in a large group; otherwise empty.
  String largeGroup(String node) {
    return large.getOrDefault(node, "");
  }
}
