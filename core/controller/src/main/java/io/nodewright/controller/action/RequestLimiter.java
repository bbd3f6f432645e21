package io.nodewright.controller.action;

import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.TokenBucket;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Limits the concurrency and rate of requests. Waiting requests are sent in [Priority] order.
final class RequestLimiter {

  /// Maximum concurrent requests; well below the API server's default limit for one connection.
  static final int IN_FLIGHT = 32;

  /// At this rate, the requests for a stage on 1,000 nodes (6 per node) take 20 s. That is no
  /// bottleneck, because the stage's pods take longer.
  static final double PER_SECOND = 300;

  /// Lets 100 nodes start a stage without waiting.
  static final double BURST = 600;

  private final PriorityQueue<Waiter> waiting =
      new PriorityQueue<>(Comparator.comparing(Waiter::priority));
  private final Scheduler scheduler;
  private final TokenBucket budget;
  private int free;
  private boolean awaitingToken;

  RequestLimiter(Scheduler scheduler, int inFlight, TokenBucket budget) {
    this.scheduler = scheduler;
    this.free = inFlight;
    this.budget = budget;
  }

  static RequestLimiter standard(Scheduler scheduler) {
    return new RequestLimiter(
        scheduler, IN_FLIGHT, new TokenBucket(scheduler::nanoTime, PER_SECOND, BURST));
  }

  /// The share of the requests that evictions may take. Behind a hanging webhook, they would
  /// otherwise hold up all other writes.
  static RequestLimiter forEvictions(Scheduler scheduler) {
    return new RequestLimiter(
        scheduler,
        IN_FLIGHT * 3 / 4,
        new TokenBucket(scheduler::nanoTime, Integer.MAX_VALUE, Integer.MAX_VALUE));
  }

  /// Waits for a permit to send one request. Unless this throws, the caller must call [#release].
  void acquire(Priority priority) throws InterruptedException {
    Waiter self = new Waiter(priority, new CompletableFuture<>());
    synchronized (this) {
      waiting.add(self);
    }
    admit();
    try {
      scheduler.await(self.admitted());
    } catch (InterruptedException e) {
      if (!withdraw(self)) {
        release();
      }
      throw e;
    }
  }

  void release() {
    synchronized (this) {
      free++;
    }
    admit();
  }

  private synchronized boolean withdraw(Waiter waiter) {
    return waiting.remove(waiter);
  }

  private void admit() {
    for (Waiter next = next(); next != null; next = next()) {
      next.admitted().complete(true);
    }
  }

  private synchronized @Nullable Waiter next() {
    if (free == 0 || awaitingToken || waiting.isEmpty()) {
      return null;
    }
    long nanos = budget.take();
    if (nanos > 0) {
      awaitingToken = true;
      scheduler.after(Duration.ofNanos(nanos), this::tokenDue);
      return null;
    }
    free--;
    return waiting.remove();
  }

  private void tokenDue() {
    synchronized (this) {
      awaitingToken = false;
    }
    admit();
  }

  private record Waiter(Priority priority, CompletableFuture<Boolean> admitted) {}
}
