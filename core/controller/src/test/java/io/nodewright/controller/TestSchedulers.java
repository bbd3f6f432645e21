package io.nodewright.controller;

import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.SystemScheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/// Schedulers that let a test control time.
public final class TestSchedulers {
  private TestSchedulers() {}

  /// Hands tasks to the test instead of running them.
  public static Scheduler manual(BiConsumer<Duration, Runnable> tasks, LongSupplier clock) {
    return manual(tasks, Runnable::run, clock);
  }

  /// Also hands over the tasks for the reconcile thread, which otherwise run at once.
  public static Scheduler manual(
      BiConsumer<Duration, Runnable> tasks, Executor reconciles, LongSupplier clock) {
    return new SystemScheduler() {
      @Override
      public void after(Duration delay, Runnable task) {
        tasks.accept(delay, task);
      }

      @Override
      public void onReconcileThread(Runnable task) {
        reconciles.execute(task);
      }

      @Override
      public long nanoTime() {
        return clock.getAsLong();
      }
    };
  }

  /// Runs tasks at once, on the calling thread.
  public static Scheduler inline() {
    return manual((_, task) -> task.run(), () -> 0);
  }

  /// Runs tasks on threads, but records sleeps instead of sleeping.
  public static Scheduler recordingSleeps(List<Duration> sleeps) {
    return new SystemScheduler() {
      @Override
      public void sleep(Duration duration) {
        if (duration.isPositive()) {
          sleeps.add(duration);
        }
      }
    };
  }
}
