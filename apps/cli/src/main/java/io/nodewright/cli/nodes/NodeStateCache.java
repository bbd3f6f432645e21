package io.nodewright.cli.nodes;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.engine.lifecycle.NodeState;
import java.util.HashMap;
import java.util.Map;

/// Caches parsed state annotations by their text, which is identical on most nodes of a cluster.
final class NodeStateCache {

  private final Map<String, NodeState> byText = new HashMap<>();

  NodeState of(NodeSummary node, String nodeWright) {
    String text = node.annotations().get(Keys.nodeState(nodeWright));
    if (text == null) {
      return NodeState.EMPTY;
    }
    NodeState known = byText.get(text);
    if (known == null) {
      known = node.state(nodeWright);
      byText.put(text, known);
    }
    return known;
  }
}
