package io.nodewright.cli.plan;

import io.nodewright.api.legacy.MigrationHold;
import io.nodewright.cli.console.Failure;
import io.nodewright.engine.Decision;
import io.nodewright.engine.DecisionCache;
import io.nodewright.engine.Engine;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.Verdict.Severity;
import io.nodewright.engine.status.Verdicts;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Runs the engine on the model until nothing is left to do. In each round, every active NodeWright
/// is reconciled once and every running Job then succeeds. Work takes no time: the clock moves only
/// to wait for a MaintenancePolicy.
final class Forecast {
  /// The forecast counts as stuck after this many rounds with no Job, far more than is normal.
  private static final int MAX_ROUNDS_WITHOUT_JOB = 1_000;

  /// The forecast counts as looping if a stage runs this often on one node, far above normal.
  private static final int MAX_RUNS_OF_A_STAGE = 50;

  /// Limits the search for a time at which the maintenance windows of several policies overlap.
  private static final int MAX_CLOCK_JUMPS = 400;

  /// Wait reasons that normally clear by themselves. They count as blockers only if they remain
  /// when the forecast ends.
  private static final Set<Reason> DELAYS =
      EnumSet.of(
          Reason.WAITS_FOR_ORDER,
          Reason.MAINTENANCE_WINDOW,
          Reason.MAINTENANCE_BUDGET,
          Reason.MAINTENANCE_TOPOLOGY,
          Reason.MAINTENANCE_CONTROL_PLANE);

  private final Engine engine = new Engine();
  private final DecisionCache decisionCache = new DecisionCache();
  private final ClusterModel cluster;
  private final Map<String, RolloutLog> logs = new LinkedHashMap<>();
  private final Map<String, Decision> latest = new HashMap<>();
  private final Map<JobKey, Integer> runs = new HashMap<>();
  private final Set<String> idle = new HashSet<>();
  private final Map<String, Set<Reason>> reportedWaits = new HashMap<>();
  private final WaitReasonLog blockers = new WaitReasonLog();
  private final WaitReasonLog waits = new WaitReasonLog();
  private final ClosedWindowWaitLog windows;
  private Instant now;
  private boolean midBatch;
  private int maxNodesDown;
  private int roundsWithoutJob;
  private int jumpsWithoutJob;

  /// @param rollouts in priority order
  /// @param unfinished the NodeWrights that are still waiting when the forecast ends
  record Result(
      List<RolloutLog> rollouts,
      Set<String> unfinished,
      WaitReasonLog blockers,
      WaitReasonLog waits,
      ClosedWindowWaitLog windows,
      int maxNodesDown) {}

  Forecast(ClusterModel cluster, Instant now) {
    this.cluster = cluster;
    this.now = now;
    this.windows = new ClosedWindowWaitLog(cluster);
    cluster.jobs().removeInspections();
    cluster.nodeWrights().all().values().stream()
        .sorted(Comparator.comparing(NodeWrightView::place))
        .forEach(view -> logs.put(view.name(), new RolloutLog(view, cluster)));
  }

  Result run() {
    // With reapplyOnReboot, a reboot affects every NodeWright on the node, so fast-forwarding is
    // unsafe.
    return cluster.settings().reapplyOnReboot() ? runWithoutFastForward() : run(this::fastForward);
  }

  Result runWithoutFastForward() {
    return run(() -> {});
  }

  private Result run(Runnable afterRound) {
    while (round() || roundWithIdle() || approve() || advanceClock()) {
      afterRound.run();
      if (++roundsWithoutJob > MAX_ROUNDS_WITHOUT_JOB) {
        throw new IllegalStateException("the forecast makes no progress");
      }
    }
    Set<String> unfinished = new HashSet<>();
    for (NodeWrightView view : cluster.nodeWrights().all().values()) {
      for (Verdict wait : finalWaits(view)) {
        unfinished.add(view.name());
        blockers.add(view.name(), wait);
      }
    }
    return new Result(
        List.copyOf(logs.values()), unfinished, blockers, waits, windows, maxNodesDown);
  }

  private boolean round() {
    boolean changed = false;
    midBatch = true;
    latest.keySet().retainAll(cluster.nodeWrights().all().keySet());
    for (RolloutLog log : logs.values()) {
      NodeWrightView view = cluster.nodeWrights().all().get(log.nodeWright().name());
      if (view != null && !idle.contains(view.name()) && MigrationHold.waitReason(view).isEmpty()) {
        changed |= reconcile(view, log);
      }
    }
    if (!cluster.maintenance().all().isEmpty()
        && cluster
            .maintenance()
            .allocate(cluster.snapshot(), cluster.nodes(), latest.values(), now)) {
      changed = true;
      midBatch = false;
    }
    return completeJobs() || changed;
  }

  private void fastForward() {
    MidBatchFastForward shortcut = new MidBatchFastForward(cluster);
    Collection<Decision> decisions = midBatch ? latest.values() : List.of();
    while (!decisions.isEmpty()) {
      decisions = shortcut.next(decisions, now);
      boolean changed = false;
      for (Decision decision : decisions) {
        changed |= performOnNodes(decision);
      }
      completeJobs();
      if (!changed) {
        return;
      }
    }
  }

  private boolean performOnNodes(Decision decision) {
    boolean changed = cluster.pods().watch(decision.nodeWright(), decision.podsWanted(), now);
    for (NodeActions sequence : decision.nodes()) {
      changed |= cluster.perform(sequence.actions(), now);
    }
    return changed;
  }

  private boolean completeJobs() {
    List<JobFacts> completed = cluster.jobs().complete(now);
    completed.forEach(this::jobCompleted);
    return !completed.isEmpty();
  }

  private boolean roundWithIdle() {
    idle.clear();
    return round();
  }

  /// Lists each pending approval as a wait, and assumes that it is given.
  private boolean approve() {
    boolean approved = false;
    for (NodeWrightView view : cluster.nodeWrights().all().values()) {
      String pending = view.status().rollout().pendingApproval();
      Decision decision = latest.get(view.name());
      if (decision != null
          && !pending.isEmpty()
          && !pending.equals(view.annotations().approved())) {
        decision.verdicts().stream()
            .filter(wait -> wait.reason() == Reason.APPROVAL)
            .forEach(wait -> waits.add(view.name(), wait));
        cluster.nodeWrights().approve(view, pending);
        approved = true;
      }
    }
    return approved;
  }

  private boolean advanceClock() {
    Optional<Instant> opening = cluster.maintenance().nextOpening();
    boolean waiting =
        latest.values().stream().anyMatch(each -> !each.slotsWanted().isEmpty())
            || cluster.nodes().all().values().stream()
                .flatMap(node -> node.verifications().values().stream())
                .anyMatch(each -> each.terms().holdBatch());
    if (opening.isEmpty() || !waiting || ++jumpsWithoutJob > MAX_CLOCK_JUMPS) {
      return false;
    }
    now = opening.get();
    roundsWithoutJob = 0;
    return true;
  }

  private boolean reconcile(NodeWrightView view, RolloutLog log) {
    Decision decision = engine.decide(cluster.snapshot(), view.name(), now, decisionCache);
    if (latest.put(view.name(), decision) == null) {
      log.driftAtStart(decision.drift());
    }
    midBatch &= MidBatchFastForward.mayFollow(view, decision);
    boolean changed = cluster.perform(decision.own(), now);
    changed |= performOnNodes(decision);
    if (decision.own().stream().anyMatch(Action.WriteStatus.class::isInstance)) {
      log.statusWritten(decision.status());
    }
    maxNodesDown = Math.max(maxNodesDown, cluster.nodes().cordoned());
    changed |= reviewWaits(view, decision, log);
    if (!changed && decision.status().status() == Status.COMPLETE) {
      idle.add(view.name());
    }
    return changed;
  }

  /// Records the first occurrence of each of the [#DELAYS]. Also records pods that block a drain
  /// and removes them from the model. Returns whether any pod was removed.
  private boolean reviewWaits(NodeWrightView view, Decision decision, RolloutLog log) {
    Set<Reason> reported =
        reportedWaits.computeIfAbsent(view.name(), _ -> EnumSet.noneOf(Reason.class));
    Set<Reason> found = EnumSet.noneOf(Reason.class);
    boolean unblocked = false;
    // Once a stage has run, skip routine waits: nearly every node has one. The only one worth
    // reporting, the wait for an earlier NodeWright, occurs before the first stage.
    Severity minimum = log.ranStages() ? Severity.HELD : Severity.ROUTINE;
    Collection<Verdict> current = Verdicts.perNode(decision.verdicts(), minimum);
    windows.add(view.name(), current, now);
    for (Verdict wait : current) {
      if (DELAYS.contains(wait.reason()) && !reported.contains(wait.reason())) {
        found.add(wait.reason());
        waits.add(view.name(), wait);
      } else if (decision.podsWanted().contains(wait.node())
          && cluster.pods().unblock(wait.reason(), cluster.nodes().get(wait.node()), view)) {
        blockers.add(view.name(), wait);
        unblocked = true;
      }
    }
    reported.addAll(found);
    return unblocked;
  }

  private void jobCompleted(JobFacts job) {
    JobKey key = job.key();
    if (key.inspects()) {
      Optional.ofNullable(logs.get(key.nodeWright())).ifPresent(log -> log.inspected(key));
      return;
    }
    roundsWithoutJob = 0;
    jumpsWithoutJob = 0;
    if (runs.merge(key, 1, Integer::sum) > MAX_RUNS_OF_A_STAGE) {
      throw new Failure(
          "NodeWright %s would never finish: stage %s of %s keeps repeating on node %s"
              .formatted(key.nodeWright(), key.stage().word(), key.ref().shown(), key.node()));
    }
    RolloutLog log = logs.get(key.nodeWright());
    if (log != null) {
      log.jobCompleted(job);
    }
    if (job.run().reboots()) {
      cluster.nodes().reboot(key.node());
      if (cluster.settings().reapplyOnReboot()) {
        idle.clear();
      }
    }
  }

  private List<Verdict> finalWaits(NodeWrightView view) {
    Decision decision = latest.get(view.name());
    if (decision == null) {
      return MigrationHold.waitReason(view).stream().toList();
    }
    return Stream.concat(
            decision.verdicts().stream().filter(each -> each.node().isEmpty()),
            Verdicts.perNode(decision.verdicts(), Severity.ROUTINE).stream())
        .toList();
  }
}
