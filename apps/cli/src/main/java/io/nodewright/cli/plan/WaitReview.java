package io.nodewright.cli.plan;

import io.nodewright.engine.Decision;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.Verdict.Severity;
import io.nodewright.engine.status.Verdicts;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Classifies the wait reasons that occur during a forecast as delays or blockers.
final class WaitReview {
  /// Wait reasons that normally clear by themselves. They count as blockers only if they remain
  /// when the forecast ends.
  private static final Set<Reason> DELAYS =
      EnumSet.of(
          Reason.WAITS_FOR_ORDER,
          Reason.MAINTENANCE_WINDOW,
          Reason.MAINTENANCE_BUDGET,
          Reason.MAINTENANCE_TOPOLOGY,
          Reason.MAINTENANCE_CONTROL_PLANE);

  private final ClusterModel cluster;
  private final Map<String, Set<Reason>> reported = new HashMap<>();
  private final WaitReasonLog blockers = new WaitReasonLog();
  private final WaitReasonLog delays = new WaitReasonLog();
  private final ClosedWindowWaitLog windows;

  /// The NodeWrights before the forecast.
  private final Map<String, NodeWrightView> stored;

  WaitReview(ClusterModel cluster) {
    this.cluster = cluster;
    this.windows = new ClosedWindowWaitLog(cluster);
    this.stored = cluster.nodeWrights().all();
    // The forecast assumes that every request succeeds, so only the stored status has these waits.
    stored.forEach(
        (name, view) -> {
          HeldNodes held = HeldNodes.of(view.status());
          held.find(Reason.OVERDUE).ifPresent(wait -> blockers.add(name, wait));
          held.rejectedForNode().ifPresent(wait -> blockers.add(name, wait));
        });
  }

  WaitReasonLog blockers() {
    return blockers;
  }

  WaitReasonLog delays() {
    return delays;
  }

  ClosedWindowWaitLog windows() {
    return windows;
  }

  /// Whether the decision has one of the [#DELAYS] that has not been recorded for its NodeWright
  /// yet.
  boolean hasNew(Decision decision) {
    return Verdicts.perNode(decision.verdicts(), Severity.HELD).stream()
        .anyMatch(wait -> isNewDelay(decision.nodeWright(), wait));
  }

  /// Records the first occurrence of each of the [#DELAYS]. Also records pods that block a drain
  /// and removes them from the model. Returns whether any pod was removed.
  boolean review(NodeWrightView view, Decision decision, RolloutLog log, Instant now) {
    Set<Reason> found = EnumSet.noneOf(Reason.class);
    boolean unblocked = false;
    // Once a stage has run, skip routine waits: nearly every node has one. The only one worth
    // reporting, the wait for an earlier NodeWright, occurs before the first stage.
    Severity minimum = log.ranStages() ? Severity.HELD : Severity.ROUTINE;
    Collection<Verdict> current = Verdicts.perNode(decision.verdicts(), minimum);
    windows.add(view.name(), current, now);
    for (Verdict wait : current) {
      if (isNewDelay(view.name(), wait)) {
        found.add(wait.reason());
        delays.add(view.name(), wait);
      } else if (decision.podsWanted().contains(wait.node())
          && cluster
              .pods()
              .unblock(
                  wait.reason(),
                  cluster.nodes().get(wait.node()),
                  view,
                  cluster.nodeWrights().all().values())) {
        blockers.add(view.name(), wait);
        unblocked = true;
      }
    }
    reported.computeIfAbsent(view.name(), _ -> EnumSet.noneOf(Reason.class)).addAll(found);
    return unblocked;
  }

  /// Records the wait for an approval. Only the stored status knows whether canaries are healthy,
  /// because the forecast assumes that they pass.
  void addApproval(NodeWrightView view, Verdict forecast) {
    String pending = view.status().rollout().pendingApproval();
    Verdict wait =
        Optional.ofNullable(stored.get(view.name()))
            .filter(before -> before.status().rollout().pendingApproval().equals(pending))
            .flatMap(before -> HeldNodes.of(before.status()).find(Reason.APPROVAL))
            .orElse(forecast);
    delays.add(view.name(), wait.on(forecast.node()));
  }

  private boolean isNewDelay(String nodeWright, Verdict wait) {
    return DELAYS.contains(wait.reason())
        && !reported.getOrDefault(nodeWright, Set.of()).contains(wait.reason());
  }
}
