package io.nodewright.engine.internal.facts;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.labels.OperatorFallback;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// How a drain treats the operator's own pods. Only the operator can uncordon the node, so they get
/// a fallback replica first, and they never block the drain.
final class OperatorPods {
  /// How long the operator's PodDisruptionBudget may wait for a replacement to become ready.
  private static final Duration MAX_WAIT = Duration.ofMinutes(2);

  private OperatorPods() {}

  static boolean awaitFallback(NodeContext node, List<PodView> pods) {
    return !OperatorFallback.isOn(node.node())
        && pods.stream().anyMatch(pod -> pod.ofOperator() && !pod.finished() && !pod.terminating());
  }

  /// Removes the operator's own pods from `pods` if the drain leaves them on the node.
  static List<PodView> withoutStaying(NodeContext node, List<PodView> pods) {
    return pods.stream()
        .filter(pod -> !pod.ofOperator() || (!pod.staysOnCordoned() && leaves(node, pod)))
        .toList();
  }

  private static boolean leaves(NodeContext node, PodView pod) {
    if (node.rollout().disrupting() || !waitEnds(node).isAfter(node.context().now())) {
      return false;
    }
    return pod.terminating()
        || node.context().snapshot().nodes().values().stream()
            .anyMatch(
                other ->
                    other.ready()
                        && !other.unschedulable()
                        && pod.placement().allows(other.labels(), other.taints()));
  }

  /// When the drain stops waiting for the operator's pods; [Instant#MAX] before it starts.
  static Instant waitEnds(NodeContext node) {
    DrainSettings settings = node.context().view().spec().drain();
    Duration limit =
        settings.bounded() && settings.timeout().compareTo(MAX_WAIT) < 0
            ? settings.timeout()
            : MAX_WAIT;
    return DrainStart.read(node.record().drainStartText())
        .map(start -> start.plus(limit))
        .orElse(Instant.MAX);
  }
}
