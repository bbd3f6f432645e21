package io.nodewright.controller.action;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.controller.port.SystemScheduler;
import io.nodewright.controller.port.TokenBucket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Covers the priority order and the rate limit of API requests.
@Timeout(20)
class RequestLimiterTest {

  private final List<String> order = Collections.synchronizedList(new ArrayList<>());
  private final List<Thread> threads = new ArrayList<>();

  @Test
  void requestsAreOrderedByPriorityThenByNumber() throws InterruptedException {
    RequestLimiter gate =
        new RequestLimiter(new SystemScheduler(), 1, new TokenBucket(System::nanoTime, 1e9, 1e9));
    gate.acquire(
        new Priority(Priority.Level.OWN, 0)); // holds the only permit, so the others queue up
    startWaiting(gate, "new 3", Priority.Level.NEW, 3);
    startWaiting(gate, "in progress 5", Priority.Level.IN_PROGRESS, 5);
    startWaiting(gate, "new 1", Priority.Level.NEW, 1);
    startWaiting(gate, "in progress 4", Priority.Level.IN_PROGRESS, 4);
    startWaiting(gate, "own 6", Priority.Level.OWN, 6);

    gate.release();
    for (Thread thread : threads) {
      thread.join();
    }

    assertEquals(List.of("own 6", "in progress 4", "in progress 5", "new 1", "new 3"), order);
  }

  @Test
  void anInterruptedWaiterTakesNoPermit() throws InterruptedException {
    RequestLimiter gate =
        new RequestLimiter(new SystemScheduler(), 1, new TokenBucket(System::nanoTime, 1e9, 1e9));
    gate.acquire(new Priority(Priority.Level.OWN, 0));
    Thread waiting = startWaiting(gate, "interrupted", Priority.Level.OWN, 1);

    waiting.interrupt();
    waiting.join();
    gate.release();
    gate.acquire(new Priority(Priority.Level.NEW, 2));
    gate.release();

    assertEquals(List.of(), order);
  }

  @Test
  void theTokenBucketAllowsABurstAndThenLimitsTheRate() {
    AtomicLong clock = new AtomicLong();
    TokenBucket budget = new TokenBucket(clock::get, 300, 2);

    assertEquals(0, budget.take());
    assertEquals(0, budget.take());
    long wait = budget.take();
    assertEquals(true, wait > 3_300_000 && wait < 3_400_000, () -> "waits " + wait);
    clock.addAndGet(wait);
    assertEquals(0, budget.take());
    clock.addAndGet(Duration.ofHours(1).toNanos());
    assertEquals(0, budget.take());
    assertEquals(0, budget.take());
    assertEquals(true, budget.take() > 0);
  }

  @Test
  void aWaitingRequestIsSentWhenATokenIsAvailable() throws InterruptedException {
    RequestLimiter gate =
        new RequestLimiter(new SystemScheduler(), 8, new TokenBucket(System::nanoTime, 200, 1));
    long begun = System.nanoTime();
    for (int i = 0; i < 5; i++) {
      gate.acquire(new Priority(Priority.Level.NEW, i));
      gate.release();
    }

    assertEquals(true, System.nanoTime() - begun >= Duration.ofMillis(19).toNanos());
  }

  /// Starts a thread that asks the limiter for a permit, and returns once that thread is blocked.
  private Thread startWaiting(RequestLimiter gate, String name, Priority.Level level, int number)
      throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    Thread thread =
        Thread.ofPlatform()
            .start(
                () -> {
                  begun.countDown();
                  try {
                    gate.acquire(new Priority(level, number));
                    order.add(name);
                    gate.release();
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                  }
                });
    threads.add(thread);
    begun.await();
    while (thread.getState() != Thread.State.WAITING) {
      Thread.onSpinWait();
    }
    return thread;
  }
}
