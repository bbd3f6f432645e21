package io.nodewright.engine.internal.facts;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.labels.OperatorFallback;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// How a drain treats the operator's own pods. The operator must keep running to uncordon the node,
/// so it starts a fallback replica before evicting its pods. The drain waits at most [#MAX_WAIT]
/// for them to leave.
final class OperatorPods {
  /// How long a drain waits for the operator's pod, whose eviction needs a ready replacement.
  private static final Duration MAX_WAIT = Duration.ofMinutes(2);

  private OperatorPods() {}

  static boolean awaitFallback(NodeContext node, List<PodView> pods) {
    return !OperatorFallback.isOn(node.node())
        && pods.stream().anyMatch(pod -> pod.ofOperator() && !pod.finished() && !pod.terminating());
  }

  /// Returns `pods` without the operator pods that the drain will not evict or wait for.
  static List<PodView> withoutStaying(NodeContext node, List<PodView> pods) {
    return pods.stream()
        .filter(pod -> !pod.ofOperator() || (!pod.staysOnCordoned() && leaves(node, pod)))
        .toList();
  }

  private static boolean leaves(NodeContext node, PodView pod) {
    if (node.cordon().startRecorded() || !waitEnds(node).isAfter(node.context().now())) {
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

  /// When the drain stops waiting for the operator's pods; [Instant#MAX] if no drain has started.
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
