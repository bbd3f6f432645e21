package io.nodewright.engine.estimate;

import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;

/// Estimates the remaining time of a NodeWright's rollout by Monte Carlo simulation.
public final class Estimator {
  /// The quantiles of the simulated durations that are reported as the range. More is cut from the
  /// slow end, where a few outliers would widen the range most.
  private static final double LOW = 0.04;

  private static final double HIGH = 0.92;

  /// The limit on nodes times trials. Large clusters get fewer trials, so that an estimate stays
  /// cheap enough to recompute often.
  private static final int NODES_IN_ALL_TRIALS = 100_000;

  private static final int MIN_TRIALS = 60;
  private static final int MAX_TRIALS = 300;

  /// Wait reasons of severity `HELD` or above that end by themselves in a normal rollout, and so do
  /// not prevent an estimate.
  private static final Set<Reason> PREDICTABLE =
      EnumSet.of(
          Reason.MAINTENANCE_WINDOW,
          Reason.MAINTENANCE_BUDGET,
          Reason.MAINTENANCE_TOPOLOGY,
          Reason.MAINTENANCE_CONTROL_PLANE,
          Reason.DRAIN_POSTPONED,
          Reason.WAITS_FOR_VOLUMES,
          Reason.ROLLED_BACK);

  /// Routine wait reasons that still prevent an estimate, because they depend on another rollout or
  /// are followed by one.
  private static final Set<Reason> UNPREDICTABLE =
      EnumSet.of(Reason.WAITS_FOR_ORDER, Reason.CONFIG_CHANGE_HELD, Reason.CONFIG_CHANGE_OPENING);

  private Estimator() {}

  /// The estimate at `now`; [Estimate.Finished] if the snapshot lacks the NodeWright.
  ///
  /// @param waits the wait reasons that the engine decided for this snapshot
  /// @param random supplies uniform values from 0 (inclusive) to 1 (exclusive); with a fixed seed,
  ///   equal input gives an equal range
  public static Estimate estimate(
      FleetSnapshot snapshot,
      String nodeWright,
      List<Verdict> waits,
      Instant now,
      DoubleSupplier random) {
    NodeWrightView view = snapshot.inEffect().nodeWrights().get(nodeWright);
    if (view == null) {
      return new Estimate.Finished();
    }
    if (view.deleting()) {
      return new Estimate.Blocked("the NodeWright is being deleted");
    }
    Optional<String> blocked = blocker(waits);
    if (blocked.isPresent()) {
      return new Estimate.Blocked(blocked.get());
    }
    RemainingWork work = new RemainingWork(snapshot, view, waits, now);
    if (work.size() == 0) {
      return new Estimate.Finished();
    }
    blocked = work.policies().stream().flatMap(policy -> policy.blocker().stream()).findFirst();
    if (blocked.isPresent()) {
      return new Estimate.Blocked(blocked.get());
    }
    RecordedRuns runs = work.comparableRuns();
    return runs.seconds().isEmpty() ? new Estimate.NoHistory() : range(work, runs, random);
  }

  private static Optional<String> blocker(List<Verdict> waits) {
    return waits.stream()
        .filter(wait -> blocks(wait.reason()))
        .max(Comparator.comparing(wait -> wait.reason().severity()))
        .map(wait -> "%s is held (%s)".formatted(subject(wait), wait.reason().word()));
  }

  private static boolean blocks(Reason reason) {
    return reason.severity().compareTo(Verdict.Severity.HELD) >= 0
        ? !PREDICTABLE.contains(reason)
        : UNPREDICTABLE.contains(reason);
  }

  private static String subject(Verdict wait) {
    return wait.node().isEmpty() || wait.reason().scope() == Verdict.WaitStartScope.ROLLOUT
        ? "the rollout"
        : wait.node();
  }

  private static Estimate range(RemainingWork work, RecordedRuns runs, DoubleSupplier random) {
    int trials =
        Math.clamp(
            NODES_IN_ALL_TRIALS / (work.size() + runs.seconds().size()), MIN_TRIALS, MAX_TRIALS);
    double[] seconds = new double[trials];
    int[] windows = new int[trials];
    for (int i = 0; i < trials; i++) {
      MonteCarloTrial trial =
          new MonteCarloTrial(
              work, new RunDurations(runs, work.running(), random), runs.drainShare());
      seconds[i] = trial.run();
      windows[i] = trial.windowsUsed();
      if (Double.isInfinite(seconds[i])) {
        return new Estimate.Blocked("the budgets and windows never let some nodes start");
      }
    }
    Arrays.sort(seconds);
    Arrays.sort(windows);
    int low = (int) (LOW * trials);
    int high = (int) (HIGH * trials);
    return new Estimate.Range(
        Duration.ofSeconds((long) seconds[low]),
        Duration.ofSeconds((long) Math.ceil(seconds[high])),
        windows[low],
        windows[high],
        runs.seconds().size(),
        runs.earlierRollouts(),
        work.approvalAhead());
  }
}
