package io.nodewright.cli.dashboard;

import io.nodewright.cli.explain.ExplainRenderer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// A time in UTC, like those in the operator's messages, and its distance from now.
record DisplayTime(String absolute, String relative) {
  static DisplayTime of(Instant time, Instant now) {
    String distance = ExplainRenderer.formatAge(Duration.between(time, now).abs());
    return new DisplayTime(
        format(time, "EEE d MMM yyyy, HH:mm 'UTC'"),
        time.isAfter(now) ? "in " + distance : distance + " ago");
  }

  static String format(Instant time, String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US).format(time.atOffset(ZoneOffset.UTC));
  }
}
