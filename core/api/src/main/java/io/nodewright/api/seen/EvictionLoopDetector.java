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

/// Notices controllers that put each replacement of an evicted pod on the same cordoned node, as
/// they do when the pod template sets `nodeName`. One instance serves one node's drain.
final class EvictionLoopDetector {
  /// Evictions pause after this many rounds. One round is too few, because the scheduler may bind a
  /// replacement to the node before it sees the cordon.
  private static final int MAX_ROUNDS = 3;

  private static final String MESSAGE =
      "its controller keeps re-creating it on this node, so evictions are paused; check the pod template for nodeName";

  private final Map<String, EvictionRound> byController = new HashMap<>();
  private final Map<PodRef, ObservedPod> arrivals = new HashMap<>();

  /// The latest round of evictions of one controller's pods. Evicting their replacements starts the
  /// next round.
  private record EvictionRound(int number, Instant at) {}

  /// @param round how many rounds of evictions of this controller's pods preceded the pod's arrival
  private record ObservedPod(String controller, int round) {}

  /// Records the node's current pods, before a decision uses them.
  void observe(List<PodView> pods) {
    arrivals.keySet().retainAll(pods.stream().map(PodView::ref).collect(Collectors.toSet()));
    for (PodView pod : pods) {
      if (!pod.controllerUid().isEmpty()) {
        EvictionRound last = byController.get(pod.controllerUid());
        arrivals.putIfAbsent(
            pod.ref(), new ObservedPod(pod.controllerUid(), last == null ? 0 : last.number()));
      }
    }
  }

  /// Notes an accepted eviction; pods of other nodes are ignored.
  void evicted(PodRef pod, Instant now) {
    ObservedPod arrival = arrivals.get(pod);
    if (arrival != null) {
      byController.merge(
          arrival.controller(),
          new EvictionRound(arrival.round() + 1, now),
          (last, next) -> next.number() >= last.number() ? next : last);
    }
  }

  /// Why the pod's eviction is paused. Present only if its controller has replaced it too often.
  Optional<Refused> refusal(PodView pod, String nodeWright) {
    ObservedPod arrival = arrivals.get(pod.ref());
    if (arrival == null
        || arrival.round() < MAX_ROUNDS
        || pod.staysOnCordoned()
        || pod.terminating()) {
      return Optional.empty();
    }
    return Optional.ofNullable(byController.get(arrival.controller()))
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
