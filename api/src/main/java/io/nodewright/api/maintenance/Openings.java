package io.nodewright.api.maintenance;

import io.nodewright.engine.maintenance.Window;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The upcoming starts of maintenance windows, by which a user can check a schedule.
public final class Openings {
  private static final int SHOWN = 3;

  private Openings() {}

  /// The next three times after `now` at which any of the windows opens; none without windows.
  public static List<Instant> after(List<Window> windows, Instant now) {
    return Stream.iterate(next(windows, now), Instant.MAX::isAfter, time -> next(windows, time))
        .limit(SHOWN)
        .toList();
  }

  private static Instant next(List<Window> windows, Instant time) {
    return windows.stream()
        .map(window -> window.schedule().nextAfter(time))
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }
}
