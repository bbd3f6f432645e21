package io.nodewright.engine.estimate;

import java.util.List;
import java.util.Arrays;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;

/// One distribution of run durations that could have produced the recorded ones. Each trial draws
/// its own, so the fewer runs are known, the more the trials differ.
///
/// It works on logarithms, because durations have a long tail. With few runs it is log-normal; with
/// many it takes their shape.
final class RunDurations {
  /// The standard deviation that is assumed until the runs show another, and its weight in runs.
  private static final double PRIOR_SPREAD = 0.35;

  private static final int PRIOR_RUNS = 4;

  /// The standard deviation of how much all remaining runs differ from the recorded ones, which no
  /// number of runs removes.
  private static final double SHIFT_WITHIN_ROLLOUT = 0.07;

  private static final double SHIFT_BETWEEN_ROLLOUTS = 0.35;

  private static final int REFITS = 2;
  private static final int MAX_DRAWS = 16;

  private final DoubleSupplier random;
  private double[] deviations = {};
  private double center;
  private double spread;
  private double stretch;

  RunDurations(RecordedRuns runs, List<RemainingWork.Running> running, DoubleSupplier random) {
    this.random = random;
    double[] logs = runs.seconds().stream().mapToDouble(StrictMath::log).toArray();
    fit(logs);
    // The quickest nodes finish first, so the completed runs alone would be too optimistic.
    for (int i = 0; i < REFITS && !running.isEmpty(); i++) {
      DoubleStream unfinished = running.stream().mapToDouble(each -> StrictMath.log(longerThan(each.elapsed())));
      fit(DoubleStream.concat(Arrays.stream(logs), unfinished).toArray());
    }
    center += normal() * (runs.earlierRollouts() ? SHIFT_BETWEEN_ROLLOUTS : SHIFT_WITHIN_ROLLOUT);
  }

  /// Draws the total seconds of a run that has already taken `elapsed`.
  double longerThan(double elapsed) {
    for (int i = 0; i < MAX_DRAWS; i++) {
      int pick = (int) (random.getAsDouble() * (deviations.length + PRIOR_RUNS));
      double seconds =
          StrictMath.exp(center + (pick < deviations.length ? stretch * deviations[pick] : spread * normal()));
      if (seconds > elapsed) {
        return seconds;
      }
    }
    // The run has outlasted almost all others, so only its own age gives a scale.
    return elapsed * (1 - PRIOR_SPREAD * StrictMath.log(1 - random.getAsDouble()));
  }

  /// Draws a mean and a standard deviation within the standard errors of those of `logs`.
  private void fit(double[] logs) {
    double mean = Arrays.stream(logs).average().orElseThrow();
    deviations = Arrays.stream(logs).map(each -> each - mean).toArray();
    double squares = Arrays.stream(deviations).map(each -> each * each).sum();
    int freedom = PRIOR_RUNS + logs.length - 1;
    stretch = StrictMath.exp(normal() / Math.sqrt(2.0 * freedom));
    spread = stretch * Math.sqrt((squares + PRIOR_RUNS * PRIOR_SPREAD * PRIOR_SPREAD) / freedom);
    center = mean + normal() * spread / Math.sqrt(logs.length);
  }

  /// A standard normal value, by the Box-Muller transform.
  private double normal() {
    return Math.sqrt(-2 * StrictMath.log(1 - random.getAsDouble()))
        * StrictMath.cos(2 * Math.PI * random.getAsDouble());
  }
}
