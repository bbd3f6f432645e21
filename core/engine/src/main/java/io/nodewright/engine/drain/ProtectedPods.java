package io.nodewright.engine.drain;

import io.nodewright.engine.rollout.LabelSelector;
import java.util.Collection;
import java.util.List;

/// Pods that match `podNonInterruptLabels`. They are never evicted: the drain waits, without a
/// timeout, until they have left the node.
public class ProtectedPods {

  ProtectedPods() {}

  /// The protected pods among `pods`, sorted. A terminating pod counts until it is gone.
  ///
  /// @param protectedPods the selector; an empty one protects no pod
  public static List<PodRef> holding(LabelSelector protectedPods, Collection<PodView> pods) {
    if (protectedPods.empty()) {
      return List.of();
    }
    return pods.stream()
        .filter(pod -> !pod.finished() && !pod.ofPackage())
        .filter(pod -> protectedPods.matches(pod.labels()))
        .map(PodView::ref)
        .distinct()
        .sorted()
        .toList();
  }
}
