package io.nodewright.systemtest.kill;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/// Simulates a network partition for writes. A write sent during the partition hangs until it
/// heals, and is then dropped.
final class NetworkPartition implements WriteInterceptor {

  private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
  private final CountDownLatch healed = new CountDownLatch(1);
  private volatile boolean cut;

  /// A write that reached the proxy.
  ///
  /// @param nanos the arrival time, from `System.nanoTime()`
  record Attempt(long nanos, WriteRequest write, boolean passed) {

    /// Whether the write acquires or renews the lease.
    boolean isLeaseWrite() {
      return write.path().contains("/leases");
    }

    /// Whether the write is neither a lease update nor a token or access review. Includes events.
    boolean isRolloutWrite() {
      return !isLeaseWrite() && !write.path().endsWith("reviews");
    }

    /// The time from `then`, a `System.nanoTime()` value, to this write.
    Duration after(long then) {
      return Duration.ofNanos(nanos - then);
    }
  }

  void cut() {
    cut = true;
  }

  void heal() {
    cut = false;
    healed.countDown();
  }

  List<Attempt> attempts() {
    return List.copyOf(attempts);
  }

  @Override
  public WriteAction intercept(WriteRequest write) {
    boolean passes = !cut;
    attempts.add(new Attempt(System.nanoTime(), write, passes));
    return passes ? WriteAction.PASSES : WriteAction.DIES_BEFORE;
  }

  @Override
  public void awaitDrop() throws InterruptedException {
    healed.await();
  }

  @Override
  public void stored(WriteRequest write) {
    throw new IllegalStateException("no write dies after it was stored");
  }

  @Override
  public void refused(WriteRequest write) {
    throw new IllegalStateException("no write dies after it was answered");
  }
}
