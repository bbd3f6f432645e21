package io.nodewright.cli.command;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// Computes a value on another thread while the command continues.
final class BackgroundTask<T> {

  private final CompletableFuture<T> future;

  /// Starts the task. If it uses the session, the session must already be connected.
  BackgroundTask(Supplier<T> task) {
    future = CompletableFuture.supplyAsync(task, work -> Thread.ofPlatform().daemon().start(work));
  }

  /// Waits for the result, and rethrows the task's exception unwrapped.
  T get() {
    try {
      return future.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw e;
    }
  }
}
