package io.nodewright.operator.adapter;

import io.nodewright.controller.port.KubeApi.Watch;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Limits how many watches start at once. Each takes a list request and a TLS handshake, and a
/// batch needs one for each of its nodes. Hundreds at once would delay every other request,
/// including the renewal of the leader's Lease.
final class WatchStartLimit {

  private final Semaphore slots;
  private final Duration maxHold;

  /// @param maxHold how long a watch that does not sync counts against the limit
  WatchStartLimit(int limit, Duration maxHold) {
    this.slots = new Semaphore(limit, true);
    this.maxHold = maxHold;
  }

  /// Starts the watch once a slot is free, unless it is stopped first. Does not block.
  Watch start(Supplier<Watch> start) {
    QueuedWatch watch = new QueuedWatch(start);
    if (!slots.hasQueuedThreads() && slots.tryAcquire()) {
      watch.run();
    } else {
      Thread.startVirtualThread(
          () -> {
            slots.acquireUninterruptibly();
            watch.run();
          });
    }
    return new Watch(watch.synced, watch::stop);
  }

  private final class QueuedWatch {

    private final Supplier<Watch> start;
    private final CompletableFuture<Void> synced = new CompletableFuture<>();
    private Runnable stop = () -> {};

    QueuedWatch(Supplier<Watch> start) {
      this.start = start;
    }

    synchronized void run() {
      var _ =
          synced
              .copy()
              .orTimeout(maxHold.toMillis(), TimeUnit.MILLISECONDS)
              .whenComplete((_, _) -> slots.release());
      if (!synced.isCancelled()) {
        Watch running = start.get();
        stop = running.stop();
        var _ =
            running
                .synced()
                .thenApply(synced::complete)
                .exceptionally(synced::completeExceptionally);
      }
    }

    synchronized void stop() {
      synced.cancel(false);
      stop.run();
    }
  }
}
