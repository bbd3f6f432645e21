package io.nodewright.controller.reconcile;

import io.nodewright.api.seen.Enqueuer;
import io.nodewright.controller.port.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/// The reconcile loop. It batches requests into rounds, paced by [ReconcileThrottle]. Every request
/// is served by a round that starts after the request, and nothing depends on a NodeWright's
/// earlier events. Enqueuing takes no lock, so any thread can do it safely.
public final class WorkQueue implements Enqueuer {

  private final ReconcileThrottle throttle;
  private final Scheduler scheduler;
  private final Watchdog watchdog;
  private final RequeueTimers timers;
  private final NavigableSet<String> waiting = new ConcurrentSkipListSet<>();
  private final AtomicBoolean allWaiting = new AtomicBoolean();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final List<Runnable> afterRound = new CopyOnWriteArrayList<>();
  private volatile Target target = new Target(Set::of, _ -> Optional.empty());

  private record Target(
      Supplier<Set<String>> names, Function<String, Optional<Duration>> reconcile) {}

  public WorkQueue(Scheduler scheduler, Watchdog watchdog) {
    this.throttle = new ReconcileThrottle(scheduler::nanoTime);
    this.scheduler = scheduler;
    this.watchdog = watchdog;
    this.timers = new RequeueTimers(scheduler, this::enqueue);
  }

  ReconcileThrottle throttle() {
    return throttle;
  }

  /// Connects the queue to the reconciler.
  ///
  /// @param names the NodeWrights that this replica may reconcile now
  /// @param reconcile reconciles one of them, and returns when to requeue it, if at all
  public void connect(Supplier<Set<String>> names, Function<String, Optional<Duration>> reconcile) {
    target = new Target(names, reconcile);
  }

  /// Enqueues all NodeWrights at this interval, which bounds the cost of a missed wake-up.
  public void resyncEvery(Duration interval) {
    scheduler.after(
        interval,
        () -> {
          resyncEvery(interval);
          enqueueAll();
        });
  }

  /// Runs `listener` in every round, even one without NodeWrights.
  public void onRound(Runnable listener) {
    afterRound.add(listener);
  }

  /// How many NodeWrights wait for the next round.
  public int waiting() {
    return allWaiting.get() ? target.names().get().size() : waiting.size();
  }

  @Override
  public void enqueue(String nodeWright) {
    waiting.add(nodeWright);
    schedule();
  }

  @Override
  public void enqueueAll() {
    allWaiting.set(true);
    schedule();
  }

  private void schedule() {
    if (scheduled.compareAndSet(false, true)) {
      watchdog.workQueued();
      scheduler.after(throttle.untilNext(), () -> scheduler.onReconcileThread(this::round));
    }
  }

  private void round() {
    watchdog.queueAdvanced();
    scheduled.set(false);
    if (throttle.untilNext().isPositive()) {
      schedule(); // the previous round ran longer than expected, which extends the pause
      return;
    }
    throttle.roundBegins();
    Set<String> due = new TreeSet<>();
    for (String name = waiting.pollFirst(); name != null; name = waiting.pollFirst()) {
      due.add(name);
    }
    if (allWaiting.getAndSet(false)) {
      due.addAll(target.names().get());
    }
    // One task each, so that an Error in one NodeWright does not skip the others.
    due.forEach(name -> scheduler.onReconcileThread(() -> reconcile(name)));
    afterRound.forEach(scheduler::onReconcileThread);
  }

  private void reconcile(String nodeWright) {
    if (!target.names().get().contains(nodeWright)) {
      return;
    }
    watchdog.reconcileStarted(nodeWright);
    try {
      target.reconcile().apply(nodeWright).ifPresent(delay -> timers.set(nodeWright, delay));
    } finally {
      watchdog.reconcileEnded();
    }
  }
}
