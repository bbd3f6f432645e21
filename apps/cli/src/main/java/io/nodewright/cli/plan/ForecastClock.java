package io.nodewright.cli.plan;

import io.nodewright.engine.Decision;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.Window;
import io.nodewright.engine.status.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The simulated clock of a forecast. It moves only when nodes wait for a MaintenancePolicy or a
/// handover, and then jumps to the end of the shortest wait.
final class ForecastClock {
  /// Limits the search for a time at which the windows of several policies overlap.
  private static final int MAX_OPENINGS = 10_000;

  private static final Duration HORIZON = Duration.ofDays(50 * 365);

  /// Ends a forecast in which slots keep expiring while no Job runs.
  private static final int MAX_JUMPS_WITHOUT_JOB = 10_000;

  private final ClusterModel cluster;

  /// Sets of policies whose windows have opened without letting a node start.
  private final Set<List<String>> tried = new HashSet<>();

  private final Set<List<String>> neverOpen = new LinkedHashSet<>();
  private Instant now;
  private int jumps;

  ForecastClock(ClusterModel cluster, Instant now) {
    this.cluster = cluster;
    this.now = now;
  }

  Instant now() {
    return now;
  }

  /// The sets of policies that share a waiting node, and for which no common opening was found.
  Set<List<String>> neverOpen() {
    return neverOpen;
  }

  void jobCompleted() {
    tried.clear();
    jumps = 0;
  }

  /// Moves the clock to the next window opening or slot expiry. Returns false if waiting would not
  /// unblock any of these decisions.
  boolean advance(Collection<Decision> decisions) {
    if (++jumps > MAX_JUMPS_WITHOUT_JOB) {
      return false;
    }
    List<List<String>> awaited =
        decisions.stream()
            .flatMap(ForecastClock::waitingNodes)
            .map(cluster.nodes()::get)
            .map(cluster.maintenance()::selecting)
            .distinct()
            .toList();
    Instant next =
        cluster
            .maintenance()
            .nextSlotExpiry(now)
            .filter(_ -> !awaited.isEmpty() || soakHoldsBatch())
            .orElse(Instant.MAX);
    next = Collections.min(List.of(next, nextSoakEndOfAttempt()));
    List<String> opened = List.of();
    for (List<String> policies : awaited) {
      Instant opening =
          tried.contains(policies) || neverOpen.contains(policies)
              ? Instant.MAX
              : commonOpening(policies);
      if (opening.isAfter(now) && opening.isBefore(next)) {
        next = opening;
        opened = policies;
      }
    }
    Instant delayed = nextStepOfDelay(decisions);
    if (delayed.isBefore(next)) {
      now = delayed;
      return true;
    }
    if (next.equals(Instant.MAX)) {
      return false;
    }
    if (opened.isEmpty()) {
      tried.clear(); // the expiring slot may unblock policies that were already tried
    } else {
      tried.add(opened);
    }
    now = next;
    return true;
  }

  private Instant nextStepOfDelay(Collection<Decision> decisions) {
    return decisions.stream()
        .filter(
            each ->
                each.verdicts().stream()
                    .anyMatch(
                        wait ->
                            wait.reason() == Verdict.Reason.DRAIN_DELAY
                                || wait.reason() == Verdict.Reason.CORDON_HANDOVER))
        .map(Decision::requeueAt)
        .filter(now::isBefore)
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  private static Stream<String> waitingNodes(Decision decision) {
    return Stream.concat(
        decision.slotsWanted().stream(),
        decision.verdicts().stream()
            .filter(each -> each.reason() == Verdict.Reason.MAINTENANCE_WINDOW)
            .map(Verdict::node));
  }

  /// With `pauseAt` or `onFailure`, a rollout waits for each soak, whether or not it has a slot.
  private Instant nextSoakEndOfAttempt() {
    return cluster.nodeWrights().all().values().stream()
        .flatMap(view -> cluster.revisions().attempts(view).entries().values().stream())
        .flatMap(entry -> Stream.ofNullable(cluster.nodes().visible().get(entry.node())))
        .flatMap(node -> node.verifications().entrySet().stream())
        .filter(each -> cluster.maintenance().all().containsKey(each.getKey()))
        .map(
            each ->
                each.getValue()
                    .since()
                    .plus(cluster.maintenance().get(each.getKey()).spec().soak()))
        .filter(now::isBefore)
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  private boolean soakHoldsBatch() {
    return cluster.nodes().visible().values().stream()
        .flatMap(node -> node.verifications().values().stream())
        .anyMatch(each -> each.terms().holdBatch());
  }

  private Instant commonOpening(List<String> policies) {
    Instant time = now;
    for (int i = 0; i < MAX_OPENINGS && time.isBefore(now.plus(HORIZON)); i++) {
      Instant latest = time;
      for (String name : policies) {
        MaintenancePolicyView policy = cluster.maintenance().get(name);
        Window.State state = Window.stateOf(policy.spec().windows(), time);
        if (!state.open() && !policy.override().activeAt(time) && state.until().isAfter(latest)) {
          latest = state.until();
        }
      }
      if (latest.equals(time)) {
        return time;
      }
      time = latest;
    }
    neverOpen.add(policies);
    return Instant.MAX;
  }
}
