package io.nodewright.engine.drain;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// Handles workloads that tolerate the cordon. A drain leaves them running but a reboot stops them,
/// so the operator delays the reboot until their PodDisruptionBudgets allow a disruption.
public final class TolerantPods {
  private TolerantPods() {}

  /// The next step for a node that is otherwise drained. It waits for pods that are shutting down,
  /// and for those whose dry-run eviction was unsuccessful. The first dry run is sent just before
  /// the reboot.
  public static DrainStep step(
      DrainStep.Facts facts, String nodeWright, DrainSettings settings, Instant now) {
    List<PodRef> refused =
        facts.pods().stream()
            .filter(pod -> pod.tolerantWorkload() && !pod.disruptionAllowed())
            .map(PodView::ref)
            .filter(
                pod -> !settings.disableEviction() && facts.blocker(pod, nodeWright).isPresent())
            .sorted()
            .toList();
    List<PodRef> stopping =
        facts.pods().stream()
            .filter(pod -> pod.tolerantAndTerminating() && pod.termination().due().isAfter(now))
            .map(PodView::ref)
            .sorted()
            .toList();
    if (refused.isEmpty() && stopping.isEmpty()) {
      return new DrainStep.Drained();
    }
    List<DrainBlocker> by =
        refused.stream().flatMap(pod -> facts.blocker(pod, nodeWright).stream()).toList();
    Instant since = DrainStart.read(facts.startText()).orElse(DrainStart.of(now));
    if (settings.bounded() && !since.plus(settings.timeout()).isAfter(now)) {
      return new DrainStep.TimedOut(
          since, Stream.concat(refused.stream(), stopping.stream()).toList(), by);
    }
    if (refused.isEmpty()) {
      return new DrainStep.Awaits(since, stopping);
    }
    return facts
        .pausesUntil(refused, now)
        .<DrainStep>map(until -> new DrainStep.Pauses(since, by, until))
        .orElseGet(() -> new DrainStep.Checks(since, refused, by));
  }
}
