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

  /// Wait reasons that never clear during a forecast.
  private static final Set<Reason> PERMANENT =
      EnumSet.of(
          Reason.PAUSED,
          Reason.DISABLED,
          Reason.IGNORED,
          Reason.TAINTED,
          Reason.TAINTED_AFTER_CHANGE,
          Reason.QUARANTINED,
          Reason.DESELECTED,
          Reason.TIMED_OUT,
          Reason.POLICY_MISSING);

  private final Engine engine = new Engine();
  private final DecisionCache decisionCache = new DecisionCache();
  private final ClusterModel cluster;
  private final Map<String, RolloutLog> logs = new LinkedHashMap<>();
  private final Map<String, Decision> latest = new HashMap<>();
  private final Map<JobKey, Integer> runs = new HashMap<>();
  private final Set<String> idle = new HashSet<>();
  private final WaitReview waits;
  private final Instant start;
  private final ForecastClock clock;
  private final NodeSample sample;
  private int maxNodesDown;
  private int roundsWithoutJob;

  /// @param rollouts in priority order
  /// @param unfinished the NodeWrights that are still waiting when the forecast ends
  record Result(
      List<RolloutLog> rollouts,
      Set<String> unfinished,
      WaitReasonLog blockers,
      WaitReasonLog waits,
      ClosedWindowWaitLog windows,
      Set<List<String>> neverOpen,
      int maxNodesDown) {}

  Forecast(ClusterModel cluster, Instant now) {
    this.cluster = cluster;
    this.start = now;
    this.clock = new ForecastClock(cluster, now);
    this.waits = new WaitReview(cluster);
    this.sample = new NodeSample(cluster);
    cluster.jobs().removeInspections();
    cluster.nodeWrights().all().values().stream()
        .sorted(Comparator.comparing(NodeWrightView::place))
        .forEach(view -> logs.put(view.name(), new RolloutLog(view, cluster)));
  }

  Result run() {
    // With reapplyOnReboot, a reboot affects every NodeWright on the node, so no node is idle.
    return cluster.settings().reapplyOnReboot() ? runOnAllNodes() : run(() -> sample.update(idle));
  }

  Result runOnAllNodes() {
    return run(() -> {});
  }

  private Result run(Runnable afterRound) {
    while (round()
        || approve()
        || (sample.partial() && advanceClock())
        || roundWithIdle()
        || advanceClock()) {
      afterRound.run();
      if (++roundsWithoutJob > MAX_ROUNDS_WITHOUT_JOB) {
        throw new IllegalStateException("the forecast makes no progress");
      }
    }
    Set<String> unfinished = new HashSet<>();
    for (NodeWrightView view : cluster.nodeWrights().all().values()) {
      for (Verdict wait : finalWaits(view)) {
        unfinished.add(view.name());
        waits.blockers().add(view.name(), wait);
      }
    }
    return new Result(
        List.copyOf(logs.values()),
        unfinished,
        waits.blockers(),
        waits.delays(),
        waits.windows(),
        clock.neverOpen(),
        Math.max(maxNodesDown, OverlapPeak.of(logs.values(), cluster, start)));
  }

  private boolean round() {
    boolean changed = false;
    latest.keySet().retainAll(cluster.nodeWrights().all().keySet());
    for (RolloutLog log : logs.values()) {
      NodeWrightView view = cluster.nodeWrights().all().get(log.nodeWright().name());
      if (view != null && !idle.contains(view.name()) && MigrationHold.waitReason(view).isEmpty()) {
        changed |= reconcile(view, log);
      }
    }
    changed |=
        !cluster.maintenance().all().isEmpty()
            && cluster
                .maintenance()
                .allocate(cluster.snapshot(), cluster.nodes(), latest.values(), clock.now());
    return completeJobs() || changed;
  }

  private boolean performOnNodes(Decision decision) {
    boolean changed =
        cluster.pods().watch(decision.nodeWright(), decision.podsWanted(), clock.now());
    changed |=
        decision.workloadsWanted() && cluster.pods().listWorkloads(cluster.nodes(), clock.now());
    for (NodeActions sequence : decision.nodes()) {
      changed |= cluster.perform(sequence.actions(), clock.now());
    }
    return changed;
  }

  private boolean completeJobs() {
    List<JobFacts> completed = cluster.jobs().complete(clock.now());
    completed.forEach(this::jobCompleted);
    return !completed.isEmpty();
  }

  private boolean roundWithIdle() {
    sample.showAll();
    idle.clear();
    return round() || approve();
  }

  /// Records each pending approval as a delay, and grants it. Returns whether any was pending.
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
            .forEach(wait -> waits.addApproval(view, wait));
        cluster.nodeWrights().approve(view, pending);
        approved = true;
      }
    }
    return approved;
  }

  private boolean advanceClock() {
    roundsWithoutJob = 0;
    return clock.advance(latest.values());
  }

  /// Runs the engine on the [NodeSample], and again on the whole cluster if the decision's actions
  /// or reported waits could involve nodes outside the sample.
  private Decision decide(String nodeWright) {
    Decision decision = engine.decide(sample.snapshot(), nodeWright, clock.now(), decisionCache);
    if (sample.partial()
        && (!NodeSample.suffices(decision)
            || waits.hasNew(decision)
            || cluster.pods().watchesOperator())) {
      sample.showAll();
      return decide(nodeWright);
    }
    return decision;
  }

  private boolean reconcile(NodeWrightView view, RolloutLog log) {
    Decision decision = decide(view.name());
    if (latest.put(view.name(), decision) == null) {
      log.driftAtStart(decision.drift());
    }
    if (!sample.partial()) {
      log.estimateAtStart(cluster, decision, clock.now());
    }
    boolean changed = cluster.perform(decision.own(), clock.now());
    changed |= performOnNodes(decision);
    if (decision.own().stream().anyMatch(Action.WriteStatus.class::isInstance)) {
      log.statusWritten(decision.status());
    }
    maxNodesDown = Math.max(maxNodesDown, cluster.nodes().cordoned().size());
    changed |= waits.review(view, decision, log, clock.now());
    if (!changed && hasEnded(decision)) {
      idle.add(view.name());
    }
    return changed;
  }

  private static boolean hasEnded(Decision decision) {
    return decision.status().status() == Status.COMPLETE
        || (!decision.status().waits().isEmpty()
            && Verdicts.perNode(decision.verdicts(), Severity.ROUTINE).stream()
                .allMatch(each -> PERMANENT.contains(each.reason())));
  }

  private void jobCompleted(JobFacts job) {
    JobKey key = job.key();
    if (key.inspects()) {
      Optional.ofNullable(logs.get(key.nodeWright()))
          .filter(_ -> !cluster.jobs().answersLive(key))
          .ifPresent(log -> log.inspected(key));
      return;
    }
    roundsWithoutJob = 0;
    clock.jobCompleted();
    sample.resume();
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
