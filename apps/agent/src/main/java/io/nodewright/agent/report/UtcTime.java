package io.nodewright.agent.report;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Formats and parses timestamps in UTC, regardless of `TZ` and `LANG`.
public final class UtcTime {

  private static final Pattern RECORDED =
      Pattern.compile(
          "(\\d{4})-(\\d\\d)-(\\d\\d)[T ](\\d\\d):(\\d\\d):(\\d\\d)(?:\\.(\\d+))?(Z|[-+]\\d\\d:\\d\\d)?");

  private UtcTime() {}

  /// RFC 3339 with nanoseconds: `2026-06-30T19:34:56.123456789Z`.
  public static String rfc3339(Instant instant) {
    LocalDateTime time = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
    StringBuilder text = date(time).append('T');
    digits(text, time.getHour(), 2).append(':');
    digits(text, time.getMinute(), 2).append(':');
    digits(text, time.getSecond(), 2).append('.');
    return digits(text, time.getNano(), 9).append('Z').toString();
  }

  /// Parses a timestamp written by any version of the agent. Upstream's 6.x agent may use a space
  /// for `T` and omit the offset.
  public static Optional<Instant> parse(String text) {
    Matcher time = RECORDED.matcher(text.strip());
    if (!time.matches()) {
      return Optional.empty();
    }
    int[] parts = new int[6];
    Arrays.setAll(parts, i -> Integer.parseInt(time.group(i + 1)));
    String fraction = Objects.requireNonNullElse(time.group(7), "") + "000000000";
    int nanos = Integer.parseInt(fraction.substring(0, 9));
    try {
      ZoneOffset offset = ZoneOffset.of(Objects.requireNonNullElse(time.group(8), "Z"));
      return Optional.of(
          LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5], nanos)
              .toInstant(offset));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /// The format used in log file names: `2026-06-30-193456.123456789`.
  public static String forLogName(Instant instant) {
    LocalDateTime time = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
    StringBuilder text = date(time).append('-');
    digits(text, time.getHour(), 2);
    digits(text, time.getMinute(), 2);
    digits(text, time.getSecond(), 2).append('.');
    return digits(text, time.getNano(), 9).toString();
  }

  private static StringBuilder date(LocalDateTime time) {
    StringBuilder text = new StringBuilder(32);
    digits(text, time.getYear(), 4).append('-');
    digits(text, time.getMonthValue(), 2).append('-');
    return digits(text, time.getDayOfMonth(), 2);
  }

  private static StringBuilder digits(StringBuilder text, int number, int width) {
    String plain = Integer.toString(number);
    for (int missing = width - plain.length(); missing > 0; missing--) {
      text.append('0');
    }
    return text.append(plain);
  }
}
