package io.nodewright.controller.action;

import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.TokenBucket;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Where requests wait for their turn: so many in flight, so many per second, by [Priority]. A
/// waiting virtual thread holds nothing that others need.
final class RequestGate {

  /// Requests in flight: what one connection carries well, and far from what an API server gives
  /// one client by default.
  static final int IN_FLIGHT = 32;

  /// Requests per second in the long run. A node-stage takes 6: 1,000 nodes pass a stage in 20 s,
  /// so that their Pods are what they wait for.
  static final double PER_SECOND = 300;

  /// Requests at once after a pause: a fleet of 100 nodes starts its stage without waiting.
  static final double BURST = 600;

  private final PriorityQueue<Waiter> waiting =
      new PriorityQueue<>(Comparator.comparing(Waiter::priority));
  private final Scheduler scheduler;
  private final TokenBucket budget;
  private int free;
  private boolean awaitingToken;

  RequestGate(Scheduler scheduler, int inFlight, TokenBucket budget) {
    this.scheduler = scheduler;
    this.free = inFlight;
    this.budget = budget;
  }

  static RequestGate standard(Scheduler scheduler) {
    return new RequestGate(
        scheduler, IN_FLIGHT, new TokenBucket(scheduler::nanoTime, PER_SECOND, BURST));
  }

  /// Waits for a slot for one request. Unless this throws, [#leave] must follow.
  void enter(Priority priority) throws InterruptedException {
    Waiter self = new Waiter(priority, new CompletableFuture<>());
    synchronized (this) {
      waiting.add(self);
    }
    admit();
    try {
      scheduler.await(self.admitted());
    } catch (InterruptedException e) {
      if (!withdraw(self)) {
        leave();
      }
      throw e;
    }
  }

  /// Releases a slot.
  void leave() {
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
