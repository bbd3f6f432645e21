package io.nodewright.cli.migrate;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Navigates parsed YAML. A node of an unexpected type reads as empty.
final class YamlNodes {

  private YamlNodes() {}

  /// The entries of a mapping, followed by those it inherits through `<<` merge keys.
  static List<NodeTuple> entries(Node node) {
    List<NodeTuple> entries = new ArrayList<>();
    collect(node, entries, new HashSet<>());
    return entries;
  }

  static Optional<Node> get(Node mapping, String key) {
    return entries(mapping).stream()
        .filter(each -> key(each).equals(key))
        .map(NodeTuple::getValueNode)
        .findFirst();
  }

  static List<Node> items(Node node) {
    return node instanceof SequenceNode sequence ? sequence.getValue() : List.of();
  }

  static String key(NodeTuple entry) {
    return text(entry.getKeyNode());
  }

  static String text(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  static String text(Node mapping, String key) {
    return get(mapping, key).map(YamlNodes::text).orElse("");
  }

  private static void collect(Node node, List<NodeTuple> entries, Set<Node> visited) {
    if (node instanceof MappingNode mapping && visited.add(node)) {
      // Unlike the YAML specification, kubectl lets a merge key override the keys before it.
      int start = entries.size();
      for (NodeTuple entry : mapping.getValue().reversed()) {
        if (key(entry).equals("<<")) {
          collect(entry.getValueNode(), entries, visited);
          items(entry.getValueNode()).forEach(each -> collect(each, entries, visited));
          start = entries.size();
        } else {
          entries.add(start, entry);
        }
      }
    }
  }
}
