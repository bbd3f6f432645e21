package io.nodewright.engine.estimate;

import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;

/// A distribution of per-node durations, fitted to the recorded runs with random error. Each trial
/// draws its own fit, so the fewer runs are recorded, the more the trials differ.
///
/// The model uses the logarithms of durations, because durations have a long tail. With few
/// recorded runs it is log-normal with some stragglers; with many it approaches their empirical
/// distribution.
final class RunDurations {
  /// The prior standard deviation of the log durations. It weighs as much as `PRIOR_RUNS` recorded
  /// runs.
  private static final double PRIOR_SPREAD = 0.35;

  private static final int PRIOR_RUNS = 4;

  /// The standard deviation of a random shift that applies to all remaining runs. It models
  /// systematic differences from the recorded runs, so it does not shrink as more are recorded.
  private static final double SHIFT_WITHIN_ROLLOUT = 0.07;

  private static final double SHIFT_BETWEEN_ROLLOUTS = 0.35;

  private static final double STRAGGLER_SHARE = 0.15;
  private static final double STRAGGLER_MEAN = 0.7;
  private static final int REFITS = 2;
  private static final int MAX_DRAWS = 16;

  private final DoubleSupplier random;
  private final double[] otherDeviations;
  private double[] deviations = {};
  private double center;
  private double spread;
  private double stretch;

  RunDurations(RecordedRuns runs, List<RemainingWork.RunningNode> running, DoubleSupplier random) {
    this.random = random;
    otherDeviations =
        centered(runs.otherSeconds().stream().mapToDouble(StrictMath::log).toArray()).toArray();
    double[] logs = runs.seconds().stream().mapToDouble(StrictMath::log).toArray();
    fit(logs);
    // Refit with sampled durations for the nodes in progress. The fastest nodes finish first, so
    // the completed runs alone would be too optimistic.
    for (int i = 0; i < REFITS && !running.isEmpty(); i++) {
      DoubleStream unfinished =
          running.stream().mapToDouble(each -> StrictMath.log(longerThan(each.elapsed())));
      fit(DoubleStream.concat(Arrays.stream(logs), unfinished).toArray());
    }
    center += normal() * (runs.earlierRollouts() ? SHIFT_BETWEEN_ROLLOUTS : SHIFT_WITHIN_ROLLOUT);
  }

  /// Draws the total seconds of a run that has already taken `elapsed`.
  double longerThan(double elapsed) {
    for (int i = 0; i < MAX_DRAWS; i++) {
      int pick = (int) (random.getAsDouble() * (deviations.length + PRIOR_RUNS));
      double seconds =
          StrictMath.exp(
              center + (pick < deviations.length ? stretch * deviations[pick] : unseen()));
      if (seconds > elapsed) {
        return seconds;
      }
    }
    // The run has already taken longer than every sample, so extrapolate from its elapsed time.
    return elapsed * (1 + straggling());
  }

  /// Draws a deviation from the model instead of the recorded runs: a normal value, sometimes plus
  /// a straggler's delay, because nodes are far more often very slow than very fast.
  private double unseen() {
    return spread * normal() + (random.getAsDouble() < STRAGGLER_SHARE ? straggling() : 0);
  }

  private double straggling() {
    return -STRAGGLER_MEAN * StrictMath.log(1 - random.getAsDouble());
  }

  /// Fits a mean and a standard deviation to `logs`, and perturbs each by its standard error.
  private void fit(double[] logs) {
    double mean = Arrays.stream(logs).average().orElseThrow();
    deviations = DoubleStream.concat(centered(logs), Arrays.stream(otherDeviations)).toArray();
    double squares = Arrays.stream(deviations).map(each -> each * each).sum();
    int freedom = PRIOR_RUNS + deviations.length - 1;
    stretch = StrictMath.exp(normal() / Math.sqrt(2.0 * freedom));
    spread = stretch * Math.sqrt((squares + PRIOR_RUNS * PRIOR_SPREAD * PRIOR_SPREAD) / freedom);
    center = mean + normal() * spread / Math.sqrt(logs.length);
  }

  private static DoubleStream centered(double[] logs) {
    double mean = Arrays.stream(logs).average().orElse(0);
    return Arrays.stream(logs).map(each -> each - mean);
  }

  /// A standard normal value, by the Box-Muller transform.
  private double normal() {
    return Math.sqrt(-2 * StrictMath.log(1 - random.getAsDouble()))
        * StrictMath.cos(2 * Math.PI * random.getAsDouble());
  }
}
