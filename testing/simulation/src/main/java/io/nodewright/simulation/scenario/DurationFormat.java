package io.nodewright.simulation.scenario;

import java.time.Duration;
import java.util.Locale;

/// Formats durations for timelines.
public final class DurationFormat {

  private DurationFormat() {}

  public static String span(Duration span) {
    return String.format(
        Locale.ROOT,
        "%d:%02d:%02d.%03d",
        span.toHours(),
        span.toMinutesPart(),
        span.toSecondsPart(),
        span.toMillisPart());
  }
}
