package io.nodewright.api.value;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Parses and formats Kubernetes timestamps (RFC 3339).
public final class Times {

  private static final String PLAIN = "0000-00-00T00:00:00Z";
  private static final long SECONDS_OF_DAY = 86_400;
  private static final Instant YEAR_0 = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant YEAR_10000 = Instant.parse("+10000-01-01T00:00:00Z");

  private Times() {}

  /// Parses a timestamp with any offset and precision; empty if it is absent or malformed.
  public static Optional<Instant> parse(@Nullable String text) {
    if (text == null || text.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(isPlain(text) ? plain(text) : OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /// Whether the text has the usual form, `2027-01-01T00:00:00Z`, which is parsed by hand. The
  /// general parser is fifty times slower.
  private static boolean isPlain(String text) {
    if (text.length() != PLAIN.length()) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean right = PLAIN.charAt(i) == '0' ? c >= '0' && c <= '9' : c == PLAIN.charAt(i);
      if (!right) {
        return false;
      }
    }
    return true;
  }

  /// @throws DateTimeException if the date or time is out of range
  private static Instant plain(String text) {
    LocalDate day = LocalDate.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, 10));
    LocalTime time = LocalTime.of(number(text, 11, 13), number(text, 14, 16), number(text, 17, 19));
    return Instant.ofEpochSecond(day.toEpochDay() * SECONDS_OF_DAY + time.toSecondOfDay());
  }

  private static int number(String text, int from, int to) {
    return Integer.parseInt(text, from, to, 10);
  }

  /// Formats a timestamp in UTC, truncated to seconds.
  public static String text(Instant time) {
    if (time.isBefore(YEAR_0) || !time.isBefore(YEAR_10000)) {
      return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
    LocalDateTime at = LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC);
    // Formatted by hand for speed, because a status has a timestamp for each node in progress.
    StringBuilder text = new StringBuilder(PLAIN);
    put(text, 2, at.getYear() / 100);
    put(text, 4, at.getYear() % 100);
    put(text, 7, at.getMonthValue());
    put(text, 10, at.getDayOfMonth());
    put(text, 13, at.getHour());
    put(text, 16, at.getMinute());
    put(text, 19, at.getSecond());
    return text.toString();
  }

  /// Writes a two-digit number into the two characters before index `end`.
  private static void put(StringBuilder text, int end, int number) {
    text.setCharAt(end - 2, (char) ('0' + number / 10));
    text.setCharAt(end - 1, (char) ('0' + number % 10));
  }
}
