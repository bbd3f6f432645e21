package io.nodewright.controller.reconcile;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects a stalled reconcile loop: a reconcile that does not return, queued work that does not
/// start, or a NodeWright that is never reconciled. Reconciles never wait for the API server, so an
/// outage does not count as a stall.
public final class Watchdog {

  private static final long NEVER = Long.MIN_VALUE;
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);

  private final LongSupplier nanoTime;
  private final Duration timeout;
  private final Duration maxUnreconciled;
  private final Map<String, Long> reconciledAt = new HashMap<>();

  /// Stays set when the leadership ends, or giving it up would make the liveness probe pass again.
  private final SortedSet<String> lost = new TreeSet<>();

  private final AtomicLong queuedSince = new AtomicLong(NEVER);
  private final AtomicLong runningSince = new AtomicLong(NEVER);
  private final AtomicBoolean reported = new AtomicBoolean();

  /// @param timeout how long the loop may go without progress
  /// @param resyncInterval the interval at which every NodeWright is enqueued
  public Watchdog(LongSupplier nanoTime, Duration timeout, Duration resyncInterval) {
    this.maxUnreconciled = resyncInterval.multipliedBy(2);
    this.nanoTime = nanoTime;
    this.timeout = timeout;
  }

  /// Whether the loop is idle or making progress. Logs the start of each stall.
  ///
  /// @param nodeWrights the NodeWrights that exist
  /// @param leading whether this replica must reconcile them
  public boolean healthy(Set<String> nodeWrights, boolean leading) {
    boolean stalled = overdue(queuedSince.get()) || overdue(runningSince.get());
    boolean alreadyReported = reported.getAndSet(stalled);
    if (stalled && !alreadyReported) {
      LOG.error(
          "reconcile loop stalled for {}s; failing the liveness probe and giving up leadership",
          timeout.toSeconds());
    }
    return noneLost(nodeWrights, leading) && !stalled;
  }

  private synchronized boolean noneLost(Set<String> nodeWrights, boolean leading) {
    long now = nanoTime.getAsLong();
    Set<String> expected = leading ? nodeWrights : Set.of();
    lost.retainAll(nodeWrights);
    reconciledAt.keySet().retainAll(expected);
    for (String name : expected) {
      if (now - reconciledAt.computeIfAbsent(name, _ -> now) > maxUnreconciled.toNanos()
          && lost.add(name)) {
        LOG.atError()
            .addKeyValue("nodewright", name)
            .log(
                "not reconciled for {}s; failing the liveness probe and giving up leadership",
                maxUnreconciled.toSeconds());
      }
    }
    return lost.isEmpty();
  }

  void workQueued() {
    queuedSince.compareAndSet(NEVER, nanoTime.getAsLong());
  }

  void queueAdvanced() {
    queuedSince.set(NEVER);
  }

  synchronized void reconcileStarted(String nodeWright) {
    reconciledAt.put(nodeWright, nanoTime.getAsLong());
    lost.remove(nodeWright);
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
