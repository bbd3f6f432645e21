package io.nodewright.api.seen;

import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.Refused;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Notices pods that keep arriving on a cordoned node, as they do when their template sets
/// `nodeName`. They are counted by namespace, because their owners may differ or be missing. One
/// instance serves one node's drain.
final class EvictionLoopDetector {
  /// Evictions pause after this many rounds. One round is too few, because the scheduler may bind a
  /// replacement to the node before it sees the cordon.
  private static final int MAX_ROUNDS = 3;

  private static final String MESSAGE =
      "something keeps re-creating it on this node, so evictions are paused; check the pod template for nodeName";

  private final Map<String, EvictionRound> byNamespace = new HashMap<>();

  /// How many rounds of evictions in its namespace preceded each pod's arrival.
  private final Map<PodRef, Integer> arrivals = new HashMap<>();

  /// The latest round of evictions. Evicting the pods that arrive afterwards starts the next round.
  private record EvictionRound(int number, Instant at) {}

  /// Records the node's current pods, before a decision uses them.
  void observe(List<PodView> pods) {
    arrivals.keySet().retainAll(pods.stream().map(PodView::ref).collect(Collectors.toSet()));
    for (PodView pod : pods) {
      EvictionRound last = byNamespace.get(pod.ref().namespace());
      arrivals.putIfAbsent(pod.ref(), last == null ? 0 : last.number());
    }
  }

  /// Notes an accepted eviction; pods of other nodes are ignored.
  void evicted(PodRef pod, Instant now) {
    Integer arrival = arrivals.get(pod);
    if (arrival != null) {
      byNamespace.merge(
          pod.namespace(),
          new EvictionRound(arrival + 1, now),
          (last, next) -> next.number() >= last.number() ? next : last);
    }
  }

  /// Why the pod's eviction is paused. Present only if it has been replaced too often.
  Optional<Refused> refusal(PodView pod, String nodeWright) {
    Integer arrival = arrivals.get(pod.ref());
    if (arrival == null || arrival < MAX_ROUNDS || pod.staysOnCordoned() || pod.terminating()) {
      return Optional.empty();
    }
    return Optional.ofNullable(byNamespace.get(pod.ref().namespace()))
        .map(
            last ->
                new Refused(
                    pod.ref(),
                    nodeWright,
                    MESSAGE,
                    last.at(),
                    BlockReason.POD_RECREATED,
                    last.number()));
  }
}
