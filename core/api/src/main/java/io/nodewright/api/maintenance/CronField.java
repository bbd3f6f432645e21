package io.nodewright.api.maintenance;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The syntax of one field of a cron expression. Text is expected in upper case.
enum CronField {
  MINUTE("minute", 0, 59, ""),
  HOUR("hour", 0, 23, ""),
  DAY_OF_MONTH("day of month", 1, 31, ""),
  MONTH("month", 1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
  DAY_OF_WEEK("day of week", 0, 6, "SUN MON TUE WED THU FRI SAT");

  /// Cron accepts 7 as well as 0 for Sunday. Open-ended ranges stop at 6, so they never reach it.
  private static final int LAST_SUNDAY = 7;

  private static final Pattern NUMBER = Pattern.compile("\\+?[0-9]+");
  private static final BigInteger LARGER_THAN_ANY_FIELD = BigInteger.valueOf(100);

  private final String title;
  private final int first;
  private final int last;
  private final String names;

  CronField(String title, int first, int last, String names) {
    this.title = title;
    this.first = first;
    this.last = last;
    this.names = names;
  }

  /// Splits a comma-separated list. Like CronJob, this skips empty items.
  static List<String> items(String list) {
    return Stream.of(list.split(",", -1)).filter(item -> !item.isEmpty()).toList();
  }

  /// The values that a list selects.
  ///
  /// @throws IllegalArgumentException naming the field and the wrong part
  BitSet values(List<String> items) {
    BitSet values = new BitSet();
    for (String item : items) {
      int step = step(item);
      Range range = range(item);
      for (int value = range.from(); value <= range.to(); value += step) {
        values.set(this == DAY_OF_WEEK ? value % LAST_SUNDAY : value);
      }
    }
    return values;
  }

  /// Whether the list counts as a restriction rather than a wildcard. As in CronJob, `*/1` is a
  /// wildcard, but `*/2` and `1-31` are restrictions.
  boolean restrictedBy(List<String> items) {
    return items.stream().noneMatch(item -> isWildcard(item) && step(item) == 1);
  }

  /// Parses a single number or name.
  int value(String text) {
    int named = names.isEmpty() ? -1 : List.of(names.split(" ", -1)).indexOf(text);
    int value = named < 0 ? number(text) : first + named;
    int highest = this == DAY_OF_WEEK ? LAST_SUNDAY : last;
    if (value < first || value > highest) {
      throw invalid(
          "\"%s\" is not %sa number from %d to %d"
              .formatted(text, names.isEmpty() ? "" : "a three-letter name or ", first, highest));
    }
    return value;
  }

  IllegalArgumentException invalid(String problem) {
    return new IllegalArgumentException(title + ": " + problem);
  }

  private record Range(int from, int to) {}

  private Range range(String item) {
    if (isWildcard(item)) {
      return new Range(first, last);
    }
    String[] ends = item.split("/", 2)[0].split("-", 2);
    int from = value(ends[0]);
    if (ends.length == 1) {
      return item.contains("/")
          ? new Range(this == DAY_OF_WEEK ? from % LAST_SUNDAY : from, last)
          : new Range(from, from);
    }
    int to =
        this == DAY_OF_WEEK && from > 0 && ends[1].equals("SUN") ? LAST_SUNDAY : value(ends[1]);
    if (from > to) {
      throw invalid("the range \"%s\" wraps around; split it in two".formatted(item));
    }
    return new Range(from, to);
  }

  private int step(String item) {
    String[] parts = item.split("/", 2);
    int step = parts.length == 1 ? 1 : number(parts[1]);
    if (step < 1) {
      throw invalid("the step of \"%s\" is not a positive number".formatted(item));
    }
    return step;
  }

  /// Whether the item starts with a wildcard. As in CronJob, `*-5` means `*`, and `/2` means `*/2`.
  private static boolean isWildcard(String item) {
    String start = item.split("[-/]", 2)[0];
    return start.equals("*") || start.equals("?") || item.startsWith("/");
  }

  /// Negative if the text is not a number.
  private static int number(String text) {
    return NUMBER.matcher(text).matches()
        ? new BigInteger(text).min(LARGER_THAN_ANY_FIELD).intValue()
        : -1;
  }
}
