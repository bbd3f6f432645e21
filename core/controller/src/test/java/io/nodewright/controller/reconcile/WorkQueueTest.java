package io.nodewright.controller.reconcile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.controller.TestSchedulers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// How the queue coalesces and rate-limits reconciles.
class WorkQueueTest {

  private long now;
  private final Deque<DelayedTask> delayed = new ArrayDeque<>();
  private final List<String> reconciled = new ArrayList<>();
  private final Set<String> existing = new TreeSet<>(Set.of("a", "b"));
  private final Watchdog watchdog =
      new Watchdog(() -> now, Duration.ofMinutes(2), Duration.ofMinutes(10));
  private final WorkQueue queue =
      new WorkQueue(
          TestSchedulers.manual(
              (delay, task) -> delayed.add(new DelayedTask(delay, task)), () -> now),
          watchdog);
  private final ReconcileThrottle pace = queue.throttle();
  private Runnable duringReconcile = () -> {};

  @BeforeEach
  void connect() {
    queue.connect(
        () -> existing,
        name -> {
          reconciled.add(name);
          duringReconcile.run();
          return Optional.empty();
        });
  }

  @Test
  void aNodeWrightThatIsCreatedAgainDuringItsLastReconcileIsReconciled() {
    duringReconcile =
        () -> {
          queue.enqueue("a"); // deleted
          queue.enqueue("a"); // created
          duringReconcile = () -> {};
        };
    queue.enqueue("a");

    runNext();
    runNext();

    assertEquals(List.of("a", "a"), reconciled);
  }

  @Test
  void aNodeWrightThatIsDeletedWhileQueuedIsReconciledOnceItExistsAgain() {
    queue.enqueue("a");
    existing.remove("a");
    runNext();
    assertEquals(List.of(), reconciled);

    existing.add("a");
    queue.enqueue("a");
    runNext();

    assertEquals(List.of("a"), reconciled);
  }

  @Test
  void theResyncReconcilesNodeWrightsThatNothingEnqueued() {
    queue.resyncEvery(Duration.ofMinutes(10));

    assertEquals(Duration.ofMinutes(10), runNext());
    assertEquals(Duration.ofMinutes(10), delayed.removeFirst().delay());
    runNext();

    assertEquals(List.of("a", "b"), reconciled);
  }

  @Test
  void aSingleEnqueueIsHandledImmediately() {
    queue.enqueue("a");

    assertEquals(Duration.ZERO, runNext());
    assertEquals(List.of("a"), reconciled);
  }

  @Test
  void simultaneousEnqueuesAreCoalesced() {
    queue.enqueue("a");
    queue.enqueue("a");
    queue.enqueueAll();

    runNext();

    assertEquals(List.of("a", "b"), reconciled);
    assertEquals(0, delayed.size());
  }

  @Test
  void roundsAreAtLeastTwentyMillisecondsApart() {
    queue.enqueue("a");
    runNext();
    pace.reconcileTook(Duration.ofMillis(1));
    queue.enqueue("a");

    assertEquals(Duration.ofMillis(20), runNext());
    assertEquals(List.of("a", "a"), reconciled);
  }

  @Test
  void theDelayIsTenTimesTheLastRoundsDuration() {
    queue.enqueue("a");
    runNext();
    pace.reconcileTook(Duration.ofMillis(30));
    pace.reconcileTook(Duration.ofMillis(10));
    now += Duration.ofMillis(50).toNanos();
    queue.enqueue("a");

    assertEquals(Duration.ofMillis(350), runNext());
  }

  @Test
  void theDelayIsCappedAtTwoSeconds() {
    queue.enqueue("a");
    runNext();
    pace.reconcileTook(Duration.ofSeconds(9));
    queue.enqueue("a");

    assertEquals(Duration.ofSeconds(2), runNext());
  }

  @Test
  void aScheduledRoundIsPostponedByAReconcileThatEndsLater() {
    queue.enqueue("a");
    runNext();
    queue.enqueue("b"); // scheduled with a delay of 20 ms
    pace.reconcileTook(Duration.ofMillis(100)); // the reconcile of "a" ends only now

    runNext();
    assertEquals(List.of("a"), reconciled);
    runNext();
    assertEquals(List.of("a", "b"), reconciled);
  }

  @Test
  void anEnqueueAfterAnIdlePeriodIsNotDelayed() {
    queue.enqueue("a");
    runNext();
    pace.reconcileTook(Duration.ofMillis(100));
    now += Duration.ofMinutes(1).toNanos();
    queue.enqueue("a");

    assertEquals(Duration.ZERO, runNext());
  }

  @Test
  void aRoundThatNeverReachesTheReconcileThreadIsAStall() {
    queue.enqueueAll();
    now += Duration.ofMinutes(3).toNanos();

    assertEquals(false, watchdog.healthy(existing, true));
  }

  @Test
  void aRoundWithNothingToReconcileIsNotAStall() {
    existing.clear();
    queue.enqueueAll();
    runNext();
    now += Duration.ofMinutes(3).toNanos();

    assertEquals(true, watchdog.healthy(existing, true));
  }

  /// Advances the clock by the next task's delay, runs the task and returns the delay.
  private Duration runNext() {
    DelayedTask next = delayed.removeFirst();
    now += next.delay.toNanos();
    next.task.run();
    return next.delay;
  }

  private record DelayedTask(Duration delay, Runnable task) {}
}
