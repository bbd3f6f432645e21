package io.nodewright.controller;

import io.nodewright.controller.port.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A clock that a test advances, running the scheduled tasks in order on its own thread.
public final class ManualTime {
  private final List<Task> tasks = new ArrayList<>();
  private long now;

  private record Task(long dueAt, Runnable body) {}

  public Scheduler scheduler() {
    return TestSchedulers.manual(
        (delay, body) -> tasks.add(new Task(now + delay.toNanos(), body)), () -> now);
  }

  public void advance(Duration duration) {
    long end = now + duration.toNanos();
    for (Optional<Task> next = next(end); next.isPresent(); next = next(end)) {
      tasks.remove(next.get());
      now = Math.max(now, next.get().dueAt());
      next.get().body().run();
    }
    now = end;
  }

  public Duration elapsed() {
    return Duration.ofNanos(now);
  }

  public int scheduledTasks() {
    return tasks.size();
  }

  private Optional<Task> next(long end) {
    return tasks.stream()
        .filter(task -> task.dueAt() <= end)
        .min(Comparator.comparingLong(Task::dueAt));
  }
}
