package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.MaintenancePolicySpec.MaintenanceWindow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// The start time of a run and its maintenance windows. The expected opening times are written out
/// in UTC, so they do not depend on the cron code under test.
public enum MaintenanceCalendar {
  /// No windows.
  ORDINARY("2027-01-01T00:00:00Z"),
  /// Berlin skips from 02:00 to 03:00, at 01:00 UTC.
  SPRING_FORWARD("2027-03-28T00:58:50Z"),
  /// Berlin goes back from 03:00 to 02:00, at 01:00 UTC.
  FALL_BACK("2027-10-31T00:58:50Z");

  private final Instant begin;

  MaintenanceCalendar(String begin) {
    this.begin = Instant.parse(begin);
  }

  public Instant begin() {
    return begin;
  }

  /// The maintenance windows: short ones that close during drains, then one that outlasts the run.
  public List<MaintenanceWindow> windows() {
    return this == ORDINARY
        ? List.of()
        : List.of(
            new MaintenanceWindow("59 1,2 * * SUN", "20s", "Europe/Berlin"),
            new MaintenanceWindow("1 3 * * *", "20h", "Europe/Berlin"));
  }

  /// When the long window opens.
  public Instant lastOpening() {
    return switch (this) {
      case ORDINARY -> begin;
      case SPRING_FORWARD -> utc(1, 1);
      case FALL_BACK -> utc(2, 1);
    };
  }

  /// Whether a window is open at any time from `from` to `to`.
  public boolean openDuring(Instant from, Instant to) {
    // Short windows open at 01:59 and 02:59 Berlin time. In spring, 02:59 is skipped, so that
    // window opens at the clock change. In autumn, 02:59 occurs twice, and only the first counts.
    List<Instant> starts =
        this == SPRING_FORWARD ? List.of(utc(0, 59), utc(1, 0)) : List.of(utc(0, 59));
    return !to.isBefore(lastOpening())
        || starts.stream()
            .anyMatch(start -> !to.isBefore(start) && from.isBefore(start.plusSeconds(20)));
  }

  private Instant utc(int hour, int minute) {
    return begin.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(hour).plusMinutes(minute));
  }
}
