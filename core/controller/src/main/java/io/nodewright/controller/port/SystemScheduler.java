package io.nodewright.controller.port;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;

/// The production [Scheduler]: it uses a [ServerClock] and runs each task on a virtual thread.
public class SystemScheduler implements Scheduler, AutoCloseable {
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /// A platform thread: virtual threads are not preempted, so on one CPU a long reconcile would
  /// delay the Lease's renewal.
  private final ExecutorService reconciles =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("reconcile").factory());

  private final ServerClock clock = new ServerClock(Instant::now, System::nanoTime);

  public ServerClock clock() {
    return clock;
  }

  @Override
  public Instant instant() {
    return clock.instant();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Duration jitter(Duration ceiling) {
    return Duration.ofNanos(
        ThreadLocalRandom.current().nextLong(ceiling.toNanos() / 2, ceiling.toNanos()));
  }

  @Override
  public void after(Duration delay, Runnable task) {
    try {
      threads.execute(
          () -> {
            try {
              if (delay.isPositive()) {
                Thread.sleep(delay);
              }
              task.run();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
    } catch (RejectedExecutionException e) {
      // Drop the task during shutdown, when watch events still arrive.
      if (!threads.isShutdown()) {
        throw e;
      }
    }
  }

  @Override
  public void onReconcileThread(Runnable task) {
    reconciles.execute(task);
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    Thread.sleep(duration);
  }

  @Override
  public void await(CompletableFuture<?> signal) throws InterruptedException {
    try {
      signal.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a signal completed exceptionally", e);
    }
  }

  /// Interrupts all tasks and drops new ones.
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
