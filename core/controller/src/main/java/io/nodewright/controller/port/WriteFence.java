package io.nodewright.controller.port;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Whether this replica may write now. Each lease renewal opens the fence for a limited time on the
/// monotonic clock, so it closes even if the renewing thread hangs or the wall clock changes.
public final class WriteFence {

  private final LongSupplier nanoTime;
  private final Duration goodFor;
  private final boolean alwaysOpen;
  private boolean renewed;
  private long closesAt;
  private long term;

  private WriteFence(LongSupplier nanoTime, Duration goodFor, boolean alwaysOpen) {
    this.nanoTime = nanoTime;
    this.goodFor = goodFor;
    this.alwaysOpen = alwaysOpen;
  }

  /// A fence that is closed until the first renewal.
  ///
  /// @param nanoTime a monotonic clock, such as `System::nanoTime`
  /// @param goodFor how long after a renewal was asked for writes may begin: the renew deadline
  public static WriteFence closed(LongSupplier nanoTime, Duration goodFor) {
    return new WriteFence(nanoTime, goodFor, false);
  }

  /// A fence for a process that needs no lease.
  public static WriteFence open() {
    return new WriteFence(() -> 0, Duration.ZERO, true);
  }

  /// Whether a write may begin now.
  public synchronized boolean isOpen() {
    return alwaysOpen || (renewed && nanoTime.getAsLong() - closesAt < 0);
  }

  /// Says that a renewal succeeded.
  ///
  /// @param askedAt the monotonic time *before* the renewal was sent: the API server may have taken
  ///   it at any moment since
  /// @return whether the fence was closed before
  public synchronized boolean renewed(long askedAt) {
    boolean wasOpen = isOpen();
    renewed = true;
    closesAt = askedAt + goodFor.toNanos();
    boolean opened = !wasOpen && isOpen();
    if (opened) {
      term++;
    }
    return opened;
  }

  /// How often the fence has opened. Another replica may have led between two terms.
  public synchronized long term() {
    return term;
  }

  /// Closes at once; the next renewal opens it again.
  public synchronized void close() {
    renewed = false;
  }

  /// Call immediately before each write.
  ///
  /// @throws FenceClosed if this replica may not write
  public void check() {
    if (!isOpen()) {
      throw new FenceClosed();
    }
  }
}
