package io.nodewright.cli.console;

import java.time.Duration;

/// Formats a duration in its two largest units, such as `45s`, `3m20s` or `2h5m`.
public final class DurationText {
  private DurationText() {}

  public static String text(Duration duration) {
    if (duration.toMinutes() < 1) {
      return Math.max(0, duration.toSeconds()) + "s";
    }
    if (duration.toHours() < 1) {
      return duration.toMinutes() + "m" + duration.toSecondsPart() + "s";
    }
    return duration.toDays() < 1
        ? duration.toHours() + "h" + duration.toMinutesPart() + "m"
        : duration.toDays() + "d" + duration.toHoursPart() + "h";
  }
}
