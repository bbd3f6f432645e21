package io.nodewright.controller.reconcile;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Pauses between rounds of reconciles, so that under load reconciling takes only a tenth of the
/// elapsed time. A request after an idle period is not delayed.
final class ReconcileThrottle {

  /// The interval between rounds, as a multiple of the time that the last round's reconciles took.
  private static final int INTERVAL_FACTOR = 10;

  /// Requests within this time share a round.
  static final Duration MIN_INTERVAL = Duration.ofMillis(20);

  /// The longest delay, however slow reconciles are.
  static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

  private final LongSupplier nanoTime;
  private boolean anyRound;
  private long roundBegan;
  private long taken;

  ReconcileThrottle(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// The time until the next round may begin; zero if it may begin now.
  synchronized Duration untilNext() {
    if (!anyRound) {
      return Duration.ZERO;
    }
    long pause =
        Math.clamp(INTERVAL_FACTOR * taken, MIN_INTERVAL.toNanos(), MAX_INTERVAL.toNanos());
    return Duration.ofNanos(Math.max(0, roundBegan + pause - nanoTime.getAsLong()));
  }

  /// Starts a round. Every reconcile until the next call counts towards it.
  synchronized void roundBegins() {
    anyRound = true;
    roundBegan = nanoTime.getAsLong();
    taken = 0;
  }

  synchronized void reconcileTook(Duration duration) {
    taken += duration.toNanos();
  }
}
