package io.nodewright.engine.estimate;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.NodeRun;
import java.time.Duration;
import java.util.List;

/// The completed runs that an estimate is based on. A run is one rollout's work on one node.
///
/// @param seconds the duration of each run, excluding long waits such as pauses
/// @param otherSeconds the durations of runs from earlier rollouts, used only to estimate the
///   variance; empty if `seconds` is itself from earlier rollouts
/// @param drainShare the fraction of `seconds` spent draining, from 0 to 1
record RecordedRuns(
    List<Double> seconds, List<Double> otherSeconds, double drainShare, boolean earlierRollouts) {
  /// The longest plausible time that a run spends outside drains and Jobs, on reconciles and health
  /// checks. Longer idle times are taken to be a pause or a closed maintenance window, and are left
  /// out of the median that caps each run's idle time.
  private static final double MAX_IDLE_SECONDS = 600;

  private static final double IDLE_SLACK_SECONDS = 10;

  /// The minimum duration of a run. Times are stored in whole seconds, so a duration can read as 0.
  private static final double MIN_SECONDS = 0.5;

  /// Uses the current rollout's runs, or those of earlier rollouts if it has none yet.
  static RecordedRuns of(List<NodeRun> current, List<NodeRun> earlier) {
    List<NodeRun> runs = current.isEmpty() ? earlier : current;
    List<Double> seconds = secondsOf(runs);
    double drains = runs.stream().mapToDouble(run -> (double) run.drain().toSeconds()).sum();
    double total = seconds.stream().mapToDouble(Double::doubleValue).sum();
    return new RecordedRuns(
        seconds,
        current.isEmpty() ? List.of() : secondsOf(earlier),
        runs.isEmpty() ? 0 : drains / total,
        current.isEmpty());
  }

  private static List<Double> secondsOf(List<NodeRun> runs) {
    double[] idle =
        runs.stream()
            .mapToDouble(RecordedRuns::idle)
            .filter(each -> each <= MAX_IDLE_SECONDS)
            .sorted()
            .toArray();
    double limit = IDLE_SLACK_SECONDS + (idle.length == 0 ? 0 : 3 * idle[(idle.length - 1) / 2]);
    return runs.stream()
        .map(run -> Math.max(MIN_SECONDS, busy(run) + Math.min(limit, idle(run))))
        .toList();
  }

  /// The seconds that the run has spent in finished drains and Jobs.
  static double busy(NodeRun run) {
    return (double) run.drain().plus(run.stages()).plus(run.interrupt()).toSeconds();
  }

  static boolean interrupted(NodeRun run) {
    return run.interrupt().isPositive()
        || run.packages().stream()
            .flatMap(each -> each.stages().stream())
            .anyMatch(Stage::isInterrupt);
  }

  private static double idle(NodeRun run) {
    return Math.max(0, Duration.between(run.started(), run.updated()).toSeconds() - busy(run));
  }
}
