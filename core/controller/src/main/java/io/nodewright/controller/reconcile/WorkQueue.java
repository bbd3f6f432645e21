package io.nodewright.controller.reconcile;

import io.nodewright.api.seen.Enqueuer;
import io.nodewright.controller.port.Scheduler;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Batches reconcile requests into rounds, paced by [ReconcileThrottle]. Every request is served by
/// a round that starts after the request. Holds no lock, so any thread can call it safely.
public final class WorkQueue implements Enqueuer {

  private final ReconcileThrottle throttle;
  private final Scheduler scheduler;
  private final Watchdog watchdog;
  private final NavigableSet<String> waiting = new ConcurrentSkipListSet<>();
  private final AtomicBoolean allWaiting = new AtomicBoolean();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private volatile ConnectedLoop target = new ConnectedLoop(Set::of, _ -> {}, Runnable::run);

  private final List<Runnable> afterRound = new CopyOnWriteArrayList<>();

  private record ConnectedLoop(
      Supplier<Set<String>> names, Consumer<String> enqueue, Executor executor) {}

  WorkQueue(ReconcileThrottle throttle, Scheduler scheduler, Watchdog watchdog) {
    this.throttle = throttle;
    this.scheduler = scheduler;
    this.watchdog = watchdog;
  }

  public WorkQueue(Scheduler scheduler, Watchdog watchdog) {
    this(new ReconcileThrottle(scheduler::nanoTime), scheduler, watchdog);
  }

  ReconcileThrottle throttle() {
    return throttle;
  }

  /// Connects the queue to the reconciler.
  ///
  /// @param enqueue requests a reconcile of one NodeWright
  public void connect(Supplier<Set<String>> names, Consumer<String> enqueue, Executor executor) {
    target = new ConnectedLoop(names, enqueue, executor);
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
      scheduler.after(throttle.untilNext(), this::round);
    }
  }

  private void round() {
    scheduled.set(false);
    if (throttle.untilNext().isPositive()) {
      schedule(); // the previous round ran longer than expected, which extends the pause
      return;
    }
    throttle.roundBegins();
    watchdog.workQueued();
    Set<String> due = new TreeSet<>();
    for (String name = waiting.pollFirst(); name != null; name = waiting.pollFirst()) {
      due.add(name);
    }
    if (allWaiting.getAndSet(false)) {
      due.addAll(target.names().get());
    }
    due.forEach(target.enqueue());
    afterRound.forEach(Runnable::run);
    // Report progress even if this round has no reconciles, as when its NodeWrights were deleted.
    target.executor().execute(watchdog::queueAdvanced);
  }
}
