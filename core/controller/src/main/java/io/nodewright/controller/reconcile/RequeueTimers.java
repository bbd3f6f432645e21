package io.nodewright.controller.reconcile;

import io.nodewright.controller.port.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// One timer for each NodeWright. A scheduled task cannot be cancelled and every reconcile sets a
/// timer, so a task is scheduled only if no earlier one is pending.
final class RequeueTimers {
  private final Scheduler scheduler;
  private final Consumer<String> enqueue;

  /// Times on the monotonic clock.
  private final SortedMap<String, Long> dueAt = new TreeMap<>();

  private final List<Long> scheduled = new ArrayList<>();

  RequeueTimers(Scheduler scheduler, Consumer<String> enqueue) {
    this.scheduler = scheduler;
    this.enqueue = enqueue;
  }

  /// Replaces the NodeWright's timer.
  synchronized void set(String nodeWright, Duration delay) {
    long due = scheduler.nanoTime() + delay.toNanos();
    dueAt.put(nodeWright, due);
    wakeBy(due);
  }

  private void wakeBy(long due) {
    if (scheduled.stream().noneMatch(pending -> pending - due <= 0)) {
      scheduled.add(due);
      scheduler.after(
          Duration.ofNanos(Math.max(0, due - scheduler.nanoTime())),
          () -> expire(due).forEach(enqueue));
    }
  }

  private synchronized List<String> expire(long fired) {
    scheduled.remove(Long.valueOf(fired));
    long now = scheduler.nanoTime();
    List<String> expired = new ArrayList<>();
    dueAt.forEach(
        (nodeWright, due) -> {
          if (due - now <= 0) {
            expired.add(nodeWright);
          } else {
            wakeBy(due);
          }
        });
    expired.forEach(dueAt::remove);
    return expired;
  }
}
