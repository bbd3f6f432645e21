package io.nodewright.engine.rollout;

import java.util.BitSet;
import java.util.Collection;
import java.util.Map;

/// Which of the nodes in scope a selector matches.
@FunctionalInterface
public interface Selection {

  /// Places of these nodes, in the order of their names; not to be changed.
  BitSet by(LabelSelector selector);

  /// Of nodes with these labels.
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
