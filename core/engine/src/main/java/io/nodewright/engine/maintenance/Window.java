package io.nodewright.engine.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A recurring period in which disruptions may start. It includes its start and excludes its end.
public record Window(Schedule schedule, Duration duration) {
  /// The start times of a window. Implementations must be pure functions.
  @FunctionalInterface
  public interface Schedule {
    /// The first start strictly after `time`; [Instant#MAX] if there is none.
    Instant nextAfter(Instant time);
  }

  /// Whether any window is open.
  ///
  /// @param until if closed, when the next one opens; if open, the earliest time it may close
  public record State(boolean open, Instant until) {}

  /// The state of a policy's windows. A policy without any is always open.
  public static State stateOf(List<Window> windows, Instant now) {
    Instant next = Instant.MAX;
    for (Window window : windows) {
      Instant start = window.schedule.nextAfter(now.minus(window.duration));
      if (!start.isAfter(now)) {
        return new State(true, start.plus(window.duration));
      }
      next = start.isBefore(next) ? start : next;
    }
    return new State(windows.isEmpty(), next);
  }

  /// The next three times at which a window starts, or fewer if there are no more.
  public static List<Instant> nextOpenings(List<Window> windows, Instant now) {
    return Stream.iterate(
            now,
            time ->
                windows.stream()
                    .map(each -> each.schedule.nextAfter(time))
                    .min(Comparator.naturalOrder())
                    .orElse(Instant.MAX))
        .skip(1)
        .takeWhile(time -> time.isBefore(Instant.MAX))
        .limit(3)
        .toList();
  }
}
