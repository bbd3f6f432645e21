package io.nodewright.controller.port;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// Runs blocking calls a few at a time.
public final class ParallelCalls {
  private static final int MAX_CONCURRENT = 16;

  private ParallelCalls() {}

  /// Waits for all calls to end, then rethrows the first failure.
  public static <T> void forEach(Scheduler scheduler, Collection<T> items, Consumer<T> call)
      throws InterruptedException {
    Queue<T> remaining = new ConcurrentLinkedQueue<>(items);
    Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
    List<CompletableFuture<Boolean>> workers = new ArrayList<>();
    for (int i = 0; i < Math.min(MAX_CONCURRENT, items.size()); i++) {
      CompletableFuture<Boolean> done = new CompletableFuture<>();
      workers.add(done);
      scheduler.spawn(
          () -> {
            try {
              for (T item = remaining.poll(); item != null; item = remaining.poll()) {
                call.accept(item);
              }
            } catch (RuntimeException e) {
              failures.add(e);
            } finally {
              done.complete(true);
            }
          });
    }
    for (CompletableFuture<Boolean> done : workers) {
      scheduler.await(done);
    }
    if (!failures.isEmpty()) {
      throw failures.remove();
    }
  }
}
