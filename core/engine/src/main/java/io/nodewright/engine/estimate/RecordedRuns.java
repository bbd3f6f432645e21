package io.nodewright.engine.estimate;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.NodeRun;
import java.time.Duration;
import java.util.List;

/// The completed runs that an estimate is based on.
///
/// @param seconds how long each took, without the time that it was held
/// @param otherSeconds the same for other work, which shows only how much the nodes vary
/// @param drainShare the part of `seconds` that went into drains, from 0 to 1
record RecordedRuns(
    List<Double> seconds, List<Double> otherSeconds, double drainShare, boolean earlierRollouts) {
  /// A run's time outside drains and Jobs is normally that of reconciles and health checks. Beyond
  /// this, or well beyond that of the other runs, it was a pause or a closed window.
  private static final double MAX_IDLE_SECONDS = 600;

  private static final double IDLE_SLACK_SECONDS = 10;

  /// Times are stored in whole seconds, so a run can appear to have taken none.
  private static final double MIN_SECONDS = 0.5;

  /// The earlier runs stand in for the current ones until there are any.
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
