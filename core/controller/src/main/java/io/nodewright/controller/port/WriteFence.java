package io.nodewright.controller.port;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Allows writes only while this replica is the leader. Each lease renewal permits writes until a
/// deadline on the monotonic clock, so they stop even if renewal hangs or the wall clock jumps.
public final class WriteFence {

  private final LongSupplier nanoTime;
  private final Duration renewDeadline;
  private final boolean alwaysOpen;
  private boolean renewed;
  private long closesAt;
  private long term;

  private WriteFence(LongSupplier nanoTime, Duration renewDeadline, boolean alwaysOpen) {
    this.nanoTime = nanoTime;
    this.renewDeadline = renewDeadline;
    this.alwaysOpen = alwaysOpen;
  }

  /// A fence that is closed until the first lease renewal.
  ///
  /// @param nanoTime a monotonic clock, such as `System::nanoTime`
  /// @param renewDeadline how long after a renewal was sent a write may still begin
  public static WriteFence closed(LongSupplier nanoTime, Duration renewDeadline) {
    return new WriteFence(nanoTime, renewDeadline, false);
  }

  /// A fence that is always open, for a process without leader election.
  public static WriteFence open() {
    return new WriteFence(() -> 0, Duration.ZERO, true);
  }

  /// Whether a write may begin now.
  public synchronized boolean isOpen() {
    return alwaysOpen || (renewed && nanoTime.getAsLong() - closesAt < 0);
  }

  /// Records a successful lease renewal.
  ///
  /// @param sentAt the monotonic time *before* the request was sent, because the API server may
  ///   have processed it at any time since
  /// @return whether this renewal opened the fence
  public synchronized boolean renewed(long sentAt) {
    boolean wasOpen = isOpen();
    renewed = true;
    closesAt = sentAt + renewDeadline.toNanos();
    boolean opened = !wasOpen && isOpen();
    if (opened) {
      term++;
    }
    return opened;
  }

  /// The leadership term, which increases each time the fence opens. Another replica may have been
  /// the leader between two terms.
  public synchronized long term() {
    return term;
  }

  /// Closes at once; the next renewal opens it again.
  public synchronized void close() {
    renewed = false;
  }

  /// Call immediately before each write.
  ///
  /// @throws NotLeaderException if this replica may not write
  public void check() {
    if (!isOpen()) {
      throw new NotLeaderException();
    }
  }
}
