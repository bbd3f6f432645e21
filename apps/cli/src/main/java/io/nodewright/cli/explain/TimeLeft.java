package io.nodewright.cli.explain;

import io.nodewright.engine.estimate.Estimate;
import io.nodewright.engine.estimate.Estimator;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.status.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongBinaryOperator;

/// Formats a rollout's [Estimate] as text or JSON, so that all commands show it the same way.
public record TimeLeft(Estimate estimate) {
  /// Estimates from a snapshot and the wait reasons that the engine decided for it.
  public static TimeLeft of(
      FleetSnapshot snapshot, String nodeWright, List<Verdict> waits, Instant now) {
    // The fixed seed keeps the range from jumping between refreshes.
    return new TimeLeft(
        Estimator.estimate(snapshot, nodeWright, waits, now, new Random(1)::nextDouble));
  }

  /// The range alone, such as `20m to 35m, in 1 to 2 maintenance windows`; empty if there is none.
  public Optional<String> range() {
    return estimate instanceof Estimate.Range range ? Optional.of(span(range)) : Optional.empty();
  }

  /// The estimated range and what it is based on, or why there is no estimate; empty if the rollout
  /// has finished.
  public Optional<String> text() {
    return switch (estimate) {
      case Estimate.Finished _ -> Optional.empty();
      case Estimate.NoHistory _ -> Optional.of("unknown until a node has completed similar work");
      case Estimate.Blocked(String cause) -> Optional.of("unknown while " + cause);
      case Estimate.Range range ->
          Optional.of(
              String.format(
                  Locale.ROOT,
                  "%s (based on %,d %s in %s)",
                  span(range),
                  range.runs(),
                  range.runs() == 1 ? "node" : "nodes",
                  range.earlierRollouts() ? "earlier rollouts" : "this rollout"));
    };
  }

  /// A range in JSON or YAML output. Component names are its keys.
  public record Summary(
      long minSeconds, long maxSeconds, int minWindows, int maxWindows, String text) {}

  /// The range for JSON or YAML output; empty if there is none.
  public Optional<Summary> summary() {
    return estimate instanceof Estimate.Range range
        ? text()
            .map(
                text ->
                    new Summary(
                        range.min().toSeconds(),
                        range.max().toSeconds(),
                        range.minWindows(),
                        range.maxWindows(),
                        text))
        : Optional.empty();
  }

  private static String span(Estimate.Range range) {
    String time =
        between(rounded(range.min(), Math::floorDiv), rounded(range.max(), Math::ceilDiv));
    String windows =
        ", in %s maintenance window%s"
            .formatted(
                between(String.valueOf(range.minWindows()), String.valueOf(range.maxWindows())),
                range.maxWindows() == 1 ? "" : "s");
    return time
        + (range.maxWindows() == 0 ? "" : windows)
        + (range.approvals() ? ", plus the wait for approval" : "");
  }

  private static String between(String min, String max) {
    return min.equals(max) ? min : min + " to " + max;
  }

  /// Formats a duration, rounded so that it does not look more precise than the estimate is.
  private static String rounded(Duration time, LongBinaryOperator divide) {
    long step = step(time).toSeconds();
    Duration shown = Duration.ofSeconds(step * divide.applyAsLong(time.toSeconds(), step));
    return shown.isZero()
        ? "0s"
        : part(shown.toDays(), "d")
            + part(shown.toHoursPart(), "h")
            + part(shown.toMinutesPart(), "m")
            + part(shown.toSecondsPart(), "s");
  }

  private static Duration step(Duration time) {
    if (time.toMinutes() < 3) {
      return Duration.ofSeconds(10);
    }
    if (time.toHours() < 1) {
      return Duration.ofMinutes(1);
    }
    return time.toDays() < 1 ? Duration.ofMinutes(10) : Duration.ofHours(1);
  }

  private static String part(long amount, String unit) {
    return amount == 0 ? "" : amount + unit;
  }
}
