package io.nodewright.sandbox.process;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Waits for a condition by polling.
public final class Await {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration STEP = Duration.ofMillis(20);

  private Await() {}

  /// Polls `holds` until it returns true.
  ///
  /// @param what describes the condition in the error message
  /// @throws IllegalStateException if it is not true within `bound`
  public static void until(String what, Duration bound, BooleanSupplier holds) {
    until(what, bound, PAUSE, holds);
  }

  /// Polls `holds` with a delay that grows up to `interval`, for conditions that are expensive to
  /// check.
  public static void until(String what, Duration bound, Duration interval, BooleanSupplier holds) {
    Instant end = Instant.now().plus(bound);
    for (int attempt = 1; !holds.getAsBoolean(); attempt++) {
      if (Instant.now().isAfter(end)) {
        throw new IllegalStateException(
            "timed out after " + bound.toSeconds() + "s waiting until " + what);
      }
      pause(Collections.min(List.of(STEP.multipliedBy(attempt), interval)));
    }
  }

  private static void pause(Duration interval) {
    try {
      TimeUnit.MILLISECONDS.sleep(interval.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting", e);
    }
  }
}
