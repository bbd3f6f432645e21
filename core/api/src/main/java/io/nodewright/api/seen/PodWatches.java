package io.nodewright.api.seen;

import io.nodewright.engine.rollout.LabelSelector;

/// Starts pod watches across all namespaces.
public interface PodWatches {

  /// Watches the pods on a node.
  ///
  /// @param news called when a field that the engine uses changes
  PodWatch ofNode(String node, Runnable news);

  /// Watches the pods that match a selector.
  ///
  /// @param news called when a field that the engine uses changes
  PodWatch ofSelector(LabelSelector selector, Runnable news);
}
