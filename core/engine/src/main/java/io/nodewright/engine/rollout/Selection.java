package io.nodewright.engine.rollout;

import java.util.BitSet;
import java.util.Collection;
import java.util.Map;

/// Matches label selectors against the nodes that a NodeWright selects.
@FunctionalInterface
public interface Selection {

  /// The indexes of the matching nodes, in name order. The caller must not modify the result.
  BitSet by(LabelSelector selector);

  /// A selection over nodes with these labels, indexed in iteration order.
  static Selection among(Collection<? extends Map<String, String>> labels) {
    return selector -> {
      BitSet nodes = new BitSet(labels.size());
      int node = 0;
      for (Map<String, String> each : labels) {
        if (selector.matches(each)) {
          nodes.set(node);
        }
        node++;
      }
      return nodes;
    };
  }
}
