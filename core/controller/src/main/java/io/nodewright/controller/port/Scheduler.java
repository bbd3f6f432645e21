package io.nodewright.controller.port;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;

/// The controller's source of time, randomness and concurrency. The simulator runs one task at a
/// time and switches only when a task blocks here or in [KubeApi]. A task must therefore never
/// block anywhere else, or while it holds a lock.
public interface Scheduler extends InstantSource {
  /// A monotonic clock, unaffected by changes to [#instant].
  long nanoTime();

  /// A random duration between half of `ceiling` and `ceiling`.
  Duration jitter(Duration ceiling);

  /// Starts a task after a delay, never on the calling thread.
  void after(Duration delay, Runnable task);

  /// Starts a task as soon as possible, never on the calling thread.
  default void spawn(Runnable task) {
    after(Duration.ZERO, task);
  }

  /// Runs a task that never blocks on the one reconcile thread, after those submitted earlier.
  void onReconcileThread(Runnable task);

  void sleep(Duration duration) throws InterruptedException;

  /// Blocks the calling task until another one completes `signal`.
  void await(CompletableFuture<?> signal) throws InterruptedException;
}
