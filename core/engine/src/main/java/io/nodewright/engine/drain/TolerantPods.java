package io.nodewright.engine.drain;

import java.time.Instant;
import java.util.List;

/// Handles workloads that tolerate the cordon. A drain leaves them running but a reboot stops them,
/// so the operator delays the reboot until their PodDisruptionBudgets allow a disruption.
public final class TolerantPods {
  private TolerantPods() {}

  /// The next step for a node that is otherwise drained. The node waits only if a dry-run eviction
  /// of a cordon-tolerating pod was unsuccessful. The first dry run is sent just before the reboot.
  public static DrainStep step(
      DrainStep.Facts facts, String nodeWright, DrainSettings settings, Instant now) {
    List<PodRef> pods =
        facts.pods().stream()
            .filter(pod -> pod.tolerantWorkload() && !pod.disruptionAllowed())
            .map(PodView::ref)
            .filter(pod -> facts.blocker(pod, nodeWright).isPresent())
            .sorted()
            .toList();
    if (pods.isEmpty() || settings.disableEviction()) {
      return new DrainStep.Drained();
    }
    List<DrainBlocker> by =
        pods.stream().flatMap(pod -> facts.blocker(pod, nodeWright).stream()).toList();
    Instant since = DrainStart.read(facts.startText()).orElse(DrainStart.of(now));
    if (settings.bounded() && !since.plus(settings.timeout()).isAfter(now)) {
      return new DrainStep.TimedOut(since, pods, by);
    }
    return facts
        .pausesUntil(now)
        .<DrainStep>map(until -> new DrainStep.Pauses(since, by, until))
        .orElseGet(() -> new DrainStep.Checks(since, pods, by));
  }
}
