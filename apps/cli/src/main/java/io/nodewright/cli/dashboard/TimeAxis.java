package io.nodewright.cli.dashboard;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Maps times to percentages of a chart's width.
record TimeAxis(Instant from, Instant to) {
  private static final int MAX_TICKS = 7;
  private static final long DAY = 86_400;
  private static final List<Long> STEP_SECONDS =
      List.of(1L, 2L, 5L, 10L, 30L, 60L, 120L, 300L, 600L, 1800L, 3600L, 7200L, 21_600L, 43_200L);

  record Tick(double x, String label) {}

  TimeAxis {
    to = Collections.max(List.of(to, from.plusSeconds(1)));
  }

  Duration length() {
    return Duration.between(from, to);
  }

  double percent(Instant time) {
    double share = (double) Duration.between(from, time).toMillis() / length().toMillis();
    return Math.round(Math.clamp(share, 0, 1) * 10_000) / 100.0;
  }

  /// Tick marks at round times. Omits those whose label would extend past an edge of the chart.
  List<Tick> ticks() {
    long least = Math.ceilDiv(length().toSeconds(), MAX_TICKS);
    long step =
        STEP_SECONDS.stream()
            .filter(each -> each >= least)
            .findFirst()
            .orElse(Math.ceilDiv(least, DAY) * DAY);
    String pattern = step < 60 ? "HH:mm:ss" : step < DAY / 4 ? "HH:mm" : "d MMM HH:mm";
    return Stream.iterate(
            Instant.ofEpochSecond(Math.ceilDiv(from.getEpochSecond(), step) * step),
            to::isAfter,
            time -> time.plusSeconds(step))
        .map(time -> new Tick(percent(time), DisplayTime.format(time, pattern)))
        .filter(tick -> tick.x() > 3 && tick.x() < 97)
        .toList();
  }
}
