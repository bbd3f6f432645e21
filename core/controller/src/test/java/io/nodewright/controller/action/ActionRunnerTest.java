package io.nodewright.controller.action;

import static io.nodewright.controller.action.TestActions.aDecision;
import static io.nodewright.controller.action.TestActions.aList;
import static io.nodewright.controller.action.TestActions.anAction;
import static io.nodewright.controller.action.TestActions.anOwnDecision;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.seen.Enqueuer;
import io.nodewright.controller.TestSchedulers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The runner executes the action sequences of different nodes concurrently and independently.
@Timeout(20)
class ActionRunnerTest {

  private final FakePerformer cluster = new FakePerformer();
  private final BlockingQueue<String> woken = new LinkedBlockingQueue<>();
  private final List<Duration> pauses = Collections.synchronizedList(new ArrayList<>());
  private final BlockingQueue<RuntimeException> errors = new LinkedBlockingQueue<>();
  private final ActionRunner runner =
      new ActionRunner(
          cluster,
          TestSchedulers.recordingSleeps(pauses),
          new Enqueuer() {
            @Override
            public void enqueue(String nodeWright) {
              woken.add(nodeWright);
            }

            @Override
            public void enqueueAll() {
              woken.add("all");
            }
          },
          errors::add);

  @Test
  void aNodeIsBusyUntilItsListEndsAndThenAllAreWoken() throws InterruptedException {
    CountDownLatch answer = held("slow");

    runner.startNodes(aDecision(aList("n1", anAction("slow")), aList("n2", anAction("quick"))));

    assertEquals("all", woken.take()); // n2 has finished
    assertEquals(Map.of("n1", "tuning"), runner.busyNodes());
    answer.countDown();
    assertEquals("all", woken.take());
    assertEquals(Map.of(), runner.busyNodes());
  }

  @Test
  void aSecondListForABusyNodeIsDropped() throws InterruptedException {
    CountDownLatch answer = held("slow");
    runner.startNodes(aDecision(aList("n1", anAction("slow"))));

    runner.startNodes(aDecision(aList("n1", anAction("second"))));
    answer.countDown();
    woken.take();

    assertEquals(List.of("slow"), cluster.asked());
  }

  @Test
  void whatFailsOnOneNodeStaysThere() throws InterruptedException {
    cluster.answers(
        "broken",
        () -> {
          throw new IllegalStateException("our bug");
        });

    runner.startNodes(
        aDecision(
            aList("n1", anAction("broken"), anAction("rest")), aList("n2", anAction("fine"))));
    woken.take();
    woken.take();

    assertEquals("our bug", errors.remove().getMessage());
    assertEquals(List.of("broken", "fine"), cluster.asked().stream().sorted().toList());
    assertEquals(Map.of(), runner.busyNodes());
  }

  @Test
  void theFirstFailureIsFollowedAtOnceAndFurtherOnesEverLater() throws InterruptedException {
    cluster.answers(
        "record",
        () -> {
          throw new KubernetesClientException("the test failed", 422, null);
        });

    for (int i = 0; i < 4; i++) {
      runner.startNodes(aDecision(aList("n1", anAction("record"))));
      woken.take();
    }

    assertEquals(3, pauses.size());
    assertEquals(
        true,
        pauses.get(0).toMillis() >= 1000
            && pauses.get(1).toMillis() >= 2000
            && pauses.get(2).toMillis() >= 4000,
        pauses::toString);
  }

  @Test
  void aSuccessEndsTheBackOff() throws InterruptedException {
    FakePerformer.Answer fails =
        () -> {
          throw new KubernetesClientException("the test failed", 409, null);
        };
    cluster.answers("record", fails, () -> Outcome.DONE, fails, () -> Outcome.DONE);

    for (int i = 0; i < 4; i++) {
      runner.startNodes(aDecision(aList("n1", anAction("record"))));
      woken.take();
    }

    assertEquals(List.of(), pauses);
  }

  @Test
  void anOwnListThatChangesNothingWakesOnlyWhoWaitsForIt() throws InterruptedException {
    CountDownLatch answer = held("status", Outcome.UNCHANGED);
    runner.startOwn(anOwnDecision(anAction("status")));

    assertEquals(true, runner.ownSequenceRunning("tuning"));
    answer.countDown();

    assertEquals("tuning", woken.take());
    assertEquals(false, runner.ownSequenceRunning("tuning"));
  }

  @Test
  void stopsWhenRequestsInFlightEnded() throws InterruptedException {
    CountDownLatch answer = held("slow");
    runner.startNodes(aDecision(aList("n1", anAction("slow"), anAction("rest"))));
    while (cluster.asked().isEmpty()) {
      Thread.onSpinWait();
    }
    Thread stopping = Thread.currentThread();
    Thread.ofPlatform()
        .start(
            () -> {
              while (stopping.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
              }
              answer.countDown();
            });

    runner.stop(Duration.ofSeconds(10));

    assertEquals(List.of("slow"), cluster.asked());
    runner.startNodes(aDecision(aList("n2", anAction("late"))));
    assertEquals(Map.of(), runner.busyNodes());
  }

  private CountDownLatch held(String name) {
    return held(name, Outcome.DONE);
  }

  private CountDownLatch held(String name, Outcome then) {
    CountDownLatch latch = new CountDownLatch(1);
    cluster.answers(
        name,
        () -> {
          try {
            latch.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          return then;
        });
    return latch;
  }
}
