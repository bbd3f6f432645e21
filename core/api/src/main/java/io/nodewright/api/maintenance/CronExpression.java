package io.nodewright.api.maintenance;

import static io.nodewright.api.maintenance.CronField.DAY_OF_MONTH;
import static io.nodewright.api.maintenance.CronField.DAY_OF_WEEK;
import static io.nodewright.api.maintenance.CronField.HOUR;
import static io.nodewright.api.maintenance.CronField.MINUTE;
import static io.nodewright.api.maintenance.CronField.MONTH;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Five cron fields, which select the same wall-clock times as they do in a CronJob.
///
/// The cron-utils library is not used: it differs from CronJob in steps and ranges around Sunday,
/// and in how it combines the two day fields. Working around that would also take a full parser.
final class CronExpression {
  private static final int DAYS_PER_WEEK = 7;

  /// The rarest date, a fifth weekday in February, recurs within 40 years.
  private static final int SEARCHED_YEARS = 41;

  private final BitSet minutes;
  private final BitSet hours;
  private final BitSet daysOfMonth;
  private final BitSet months;
  private final BitSet daysOfWeek;
  private final Set<NthWeekday> nthWeekdays = new HashSet<>();
  private final boolean bothDayFieldsRestricted;

  /// The nth occurrence of a weekday in a month, such as `SAT#1`. Sunday is day 0.
  private record NthWeekday(int day, int occurrence) {
    static NthWeekday parse(String item) {
      String[] parts = item.split("#", 2);
      if (!parts[1].matches("[1-5]")) {
        throw DAY_OF_WEEK.invalid("\"%s\" does not end in #1 to #5".formatted(item));
      }
      return new NthWeekday(
          DAY_OF_WEEK.value(parts[0]) % DAYS_PER_WEEK, Integer.parseInt(parts[1]));
    }

    static NthWeekday of(LocalDate date) {
      return new NthWeekday(
          date.getDayOfWeek().getValue() % DAYS_PER_WEEK,
          Math.ceilDiv(date.getDayOfMonth(), DAYS_PER_WEEK));
    }
  }

  /// @param fields in upper case
  /// @throws IllegalArgumentException if they are invalid
  CronExpression(List<String> fields) {
    if (fields.size() != CronField.values().length) {
      throw new IllegalArgumentException(
          "expected minute, hour, day of month, month and day of week");
    }
    minutes = MINUTE.values(CronField.items(fields.get(0)));
    hours = HOUR.values(CronField.items(fields.get(1)));
    List<String> days = CronField.items(fields.get(2));
    daysOfMonth = DAY_OF_MONTH.values(days);
    months = MONTH.values(CronField.items(fields.get(3)));
    List<String> weekly = new ArrayList<>();
    for (String item : CronField.items(fields.get(4))) {
      if (item.contains("#")) {
        nthWeekdays.add(NthWeekday.parse(item));
      } else {
        weekly.add(item);
      }
    }
    daysOfWeek = DAY_OF_WEEK.values(weekly);
    bothDayFieldsRestricted = DAY_OF_MONTH.restrictedBy(days) && DAY_OF_WEEK.restrictedBy(weekly);
  }

  /// Whether both day fields are restricted, so that a date needs to match only one of them.
  boolean bothDayFieldsRestricted() {
    return bothDayFieldsRestricted;
  }

  /// The first selected minute after the one that contains `time`.
  Optional<LocalDateTime> nextAfter(LocalDateTime time) {
    LocalDateTime start = time.plusMinutes(1);
    LocalDate date = start.toLocalDate();
    LocalTime earliest = start.toLocalTime();
    while (date.getYear() <= start.getYear() + SEARCHED_YEARS) {
      if (!months.get(date.getMonthValue())) {
        date = date.withDayOfMonth(1).plusMonths(1);
      } else {
        Optional<LocalTime> found = matchesDay(date) ? firstFrom(earliest) : Optional.empty();
        if (found.isPresent()) {
          return found.map(date::atTime);
        }
        date = date.plusDays(1);
      }
      earliest = LocalTime.MIDNIGHT;
    }
    return Optional.empty();
  }

  private boolean matchesDay(LocalDate date) {
    NthWeekday weekday = NthWeekday.of(date);
    boolean inWeek = daysOfWeek.get(weekday.day()) || nthWeekdays.contains(weekday);
    boolean inMonth = daysOfMonth.get(date.getDayOfMonth());
    return bothDayFieldsRestricted ? inMonth || inWeek : inMonth && inWeek;
  }

  private Optional<LocalTime> firstFrom(LocalTime earliest) {
    for (int hour = hours.nextSetBit(earliest.getHour());
        hour >= 0;
        hour = hours.nextSetBit(hour + 1)) {
      int minute = minutes.nextSetBit(hour == earliest.getHour() ? earliest.getMinute() : 0);
      if (minute >= 0) {
        return Optional.of(LocalTime.of(hour, minute));
      }
    }
    return Optional.empty();
  }
}
