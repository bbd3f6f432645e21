package io.nodewright.api.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronScheduleTest {
  private static final Instant FRIDAY_1_JANUARY = Instant.parse("2027-01-01T00:00:00Z");

  /// The expected days are those of robfig/cron 3.0.1, which CronJob uses.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          0 22 * * 1/2        ; 1 4 6 8 11 13
          0 22 * * 1/3        ; 4 7 11 14 18 21
          0 22 * * 4/3        ; 7 14 21 28 4 11
          0 22 * * FRI/1      ; 1 2 8 9 15 16
          0 22 * * */3        ; 2 3 6 9 10 13
          0 22 * * SUN/2      ; 2 3 5 7 9 10
          0 22 * * SUN-SUN    ; 3 10 17 24 31 7
          0 22 * * 0-SUN      ; 3 10 17 24 31 7
          0 22 * * sun-Tue    ; 3 4 5 10 11 12
          0 22 ? ? MON        ; 4 11 18 25 1 8
          0 22 10/10 * ?      ; 10 20 30 10 20 10
          0 22 5 * MON        ; 4 5 11 18 25 1
          0 22 */1 * MON      ; 4 11 18 25 1 8
          0 22 *,5 * MON      ; 4 11 18 25 1 8
          0 22 */10 * MON     ; 1 4 11 18 21 25
          0 22 1-31 * MON     ; 1 2 3 4 5 6
          0 22 15 * */6       ; 2 3 9 10 15 16
          0 22 30 FEB MON     ; 1 8 15 22 7 14
          0 22 +5,06, * *     ; 5 6 5 6 5 6
          0 22 * * *-5        ; 1 2 3 4 5 6
          0 22 */9999999999 * *; 1 1 1 1 1 1
          """)
  void opensOnTheDaysThatACronJobRuns(String schedule, String days) {
    assertEquals(days, days(schedule));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          0 22 * * 7                   ; 3 10 17 24 31 7
          0 22 * * 7-7                 ; 3 10 17 24 31 7
          0 22 * * 7/2                 ; 2 3 5 7 9 10
          0 22 * * 5-7                 ; 1 2 3 8 9 10
          0 22 * * SAT-SUN             ; 2 3 9 10 16 17
          0 22 * * MON-SUN             ; 1 2 3 4 5 6
          0 22 * * MON-SUN/2           ; 1 3 4 6 8 10
          0 22 /10 * *                 ; 1 11 21 31 1 11
          0 22 * * MON || 0 3 * * SAT  ; 2 4 9 11 16 18
          0 22|3 * * MON|SAT           ; 2 4 9 11 16 18
          """)
  void formsThatEarlierReleasesStoredKeepTheirMeaning(String schedule, String days) {
    assertEquals(days, days(schedule));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          0 22 * * SAT#1       ; 2 6 6 3 1 5
          0 22 ? * thu#1       ; 7 4 4 1 6 3
          0 22 * * 5#2,5#4     ; 8 22 12 26 12 26
          0 22 * * 7#5         ; 31 30 29 31 30 30
          0 22 * * SAT#1,MON   ; 2 4 11 18 25 1
          0 22 15 * SAT#1      ; 2 15 6 15 6 15
          """)
  void opensOnTheNthWeekday(String schedule, String days) {
    assertEquals(days, days(schedule));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          */20 9-10 * * * ; UTC           ; 2027-01-01T09:40:30Z ; 2027-01-01T10:00:00Z
          10 9 * * *      ; UTC           ; 2027-12-31T23:59:59Z ; 2028-01-01T09:10:00Z
          10 9 * 3 *      ; UTC           ; 2027-01-31T12:00:00Z ; 2027-03-01T09:10:00Z
          0 0 29 2 *      ; UTC           ; 2096-03-01T00:00:00Z ; 2104-02-29T00:00:00Z
          0 0 * 2 SUN#5   ; UTC           ; 2088-03-01T00:00:00Z ; 2128-02-29T00:00:00Z
          0 1 * * SAT#1   ; Asia/Tokyo    ; 2027-01-01T00:00:00Z ; 2027-01-01T16:00:00Z
          30 2 * 3 SUN#4  ; Europe/Berlin ; 2027-01-01T00:00:00Z ; 2027-03-28T01:00:00Z
          */15 * * * *    ; Europe/Berlin ; 2027-10-31T00:45:00Z ; 2027-10-31T02:00:00Z
          """)
  void findsTheNextStart(String schedule, ZoneId zone, Instant after, Instant next) {
    assertEquals(next, new CronSchedule(schedule, zone).nextAfter(after));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          @daily            ; expected minute, hour, day of month, month and day of week
          0 0 22 * * *      ; expected minute, hour, day of month, month and day of week
          60 0 * * *        ; minute: "60" is not a number from 0 to 59
          0 22-4 * * *      ; hour: the range "22-4" wraps around
          0 0 L * *         ; day of month: "L" is not a number from 1 to 31
          0 0 1#1 * *       ; day of month: "1#1" is not a number from 1 to 31
          0 0 * JANUARY *   ; month: "JANUARY" is not a three-letter name or a number from 1 to 12
          0 0 * * 8         ; day of week: "8" is not a three-letter name or a number from 0 to 7
          0 0 * * FRI-MON   ; day of week: the range "FRI-MON" wraps around
          0 0 * * */0       ; day of week: the step of "*/0" is not a positive number
          0 0 * * SAT#0     ; day of week: "SAT#0" does not end in #1 to #5
          0 0 * * SAT#6     ; day of week: "SAT#6" does not end in #1 to #5
          0 0 * * 1-5#1     ; day of week: "1-5" is not a three-letter name or a number from 0 to 7
          0|5 0 * * 1|2|3   ; its fields have different numbers of "|"
          0 0 31 4,6 *      ; it matches no date
          ''                ; it matches no date
          """)
  void anErrorNamesTheWrongPart(String schedule, String problem) {
    var error =
        assertThrows(
            IllegalArgumentException.class, () -> new CronSchedule(schedule, ZoneOffset.UTC));
    assertEquals(problem, List.of(String.valueOf(error.getMessage()).split(";", -1)).getFirst());
  }

  /// The day of the month on which the schedule fires, for its first six runs in 2027.
  private static String days(String expression) {
    CronSchedule schedule = new CronSchedule(expression, ZoneOffset.UTC);
    return Stream.iterate(schedule.nextAfter(FRIDAY_1_JANUARY), schedule::nextAfter)
        .limit(6)
        .map(start -> Integer.toString(start.atZone(ZoneOffset.UTC).getDayOfMonth()))
        .collect(Collectors.joining(" "));
  }
}
