package io.nodewright.controller.reconcile;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects a stalled reconcile loop: a reconcile that does not return, or queued work that does not
/// start. Reconciles never wait for the API server, so an outage does not count as a stall.
public final class Watchdog {

  private static final long NEVER = Long.MIN_VALUE;
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

  private final LongSupplier nanoTime;
  private final Duration timeout;
  private final AtomicLong queuedSince = new AtomicLong(NEVER);
  private final AtomicLong runningSince = new AtomicLong(NEVER);
  private final AtomicBoolean reported = new AtomicBoolean();

  /// @param timeout how long the loop may go without progress
  public Watchdog(LongSupplier nanoTime, Duration timeout) {
    this.nanoTime = nanoTime;
    this.timeout = timeout;
  }

  /// Whether the loop is idle or making progress. Logs the start of each stall.
  public boolean healthy() {
    boolean stalled = overdue(queuedSince.get()) || overdue(runningSince.get());
    boolean alreadyReported = reported.getAndSet(stalled);
    if (stalled && !alreadyReported) {
      LOG.error(
          "reconcile loop stalled for {}s; failing the liveness probe and giving up leadership",
          timeout.toSeconds());
    }
    return !stalled;
  }

  void workQueued() {
    queuedSince.compareAndSet(NEVER, nanoTime.getAsLong());
  }

  void queueAdvanced() {
    queuedSince.set(NEVER);
  }

  void reconcileStarted() {
    runningSince.set(nanoTime.getAsLong());
  }

  void reconcileEnded() {
    runningSince.set(NEVER);
    queueAdvanced();
  }

  private boolean overdue(long since) {
    return since != NEVER && nanoTime.getAsLong() - since > timeout.toNanos();
  }
}
