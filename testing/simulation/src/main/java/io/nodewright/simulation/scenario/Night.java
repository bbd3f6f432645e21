package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.MaintenancePolicySpec.MaintenanceWindow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// When a run begins, and when its maintenance windows are open. The expected times are written out
/// in UTC, so they do not depend on the cron code under test.
public enum Night {
  /// No windows.
  ORDINARY("2027-01-01T00:00:00Z"),
  /// Berlin skips from 02:00 to 03:00, at 01:00 UTC.
  SPRING_FORWARD("2027-03-28T00:58:50Z"),
  /// Berlin goes back from 03:00 to 02:00, at 01:00 UTC.
  FALL_BACK("2027-10-31T00:58:50Z");

  private final Instant begin;

  Night(String begin) {
    this.begin = Instant.parse(begin);
  }

  /// When the run begins.
  public Instant begin() {
    return begin;
  }

  /// Two short windows that close during drains, then one that outlasts the run.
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
    // 02:59 is skipped in spring and opens at the change; in autumn it opens only the first time.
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
