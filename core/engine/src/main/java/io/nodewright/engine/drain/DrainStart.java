package io.nodewright.engine.drain;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// Reads and writes the annotation `drainStart_<name>`, an RFC 3339 time in UTC.
public final class DrainStart {

  private static final int MIN_LENGTH = "2026-01-01T00:00Z".length();

  private DrainStart() {}

  /// Truncates to whole seconds, so that the stored start is never later than the first eviction.
  public static Instant of(Instant now) {
    return now.truncatedTo(ChronoUnit.SECONDS);
  }

  public static String write(Instant start) {
    return of(start).toString();
  }

  /// Parses the annotation, with any fraction and offset. Empty if it is absent or invalid, in
  /// which case the drain's timeout starts again.
  public static Optional<Instant> read(String text) {
    // The annotation is usually absent, so avoid the cost of an exception.
    if (text.length() < MIN_LENGTH) {
      return Optional.empty();
    }
    try {
      return Optional.of(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
