package io.nodewright.sandbox.process;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Waits for a condition by polling.
public final class Await {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration STEP = Duration.ofMillis(20);

  private static volatile Supplier<String> diagnostics = () -> "";

  /// Carries the diagnostics as a suppressed exception. A stack trace then prints them once,
  /// however often callers repeat the timeout's message.
  private static final class Diagnostics extends Exception {
    Diagnostics(String text) {
      super("\n" + text, null, false, false);
    }
  }

  private Await() {}

  /// Adds the text from `source` to the failure of every wait in this JVM that times out or is
  /// interrupted. It is collected before the caller can stop the processes that it describes.
  public static void explainTimeoutsWith(Supplier<String> source) {
    diagnostics = source;
  }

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
    try {
      for (int attempt = 1; !holds.getAsBoolean(); attempt++) {
        if (Instant.now().isAfter(end)) {
          throw explained(
              new IllegalStateException(
                  "timed out after " + bound.toSeconds() + "s waiting until " + what));
        }
        pause(Collections.min(List.of(STEP.multipliedBy(attempt), interval)));
      }
    } catch (RuntimeException e) {
      // A test's own timeout interrupts the pause or the condition's request.
      throw Thread.currentThread().isInterrupted() ? explained(e) : e;
    }
  }

  private static RuntimeException explained(RuntimeException failure) {
    boolean interrupted = Thread.interrupted(); // collecting the diagnostics blocks
    try {
      String text = diagnostics.get();
      if (!text.isEmpty()) {
        failure.addSuppressed(new Diagnostics(text));
      }
      return failure;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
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
