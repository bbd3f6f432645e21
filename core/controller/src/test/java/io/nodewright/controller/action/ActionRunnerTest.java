package io.nodewright.controller.action;

import static io.nodewright.controller.action.TestActions.aDecision;
import static io.nodewright.controller.action.TestActions.aSequence;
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

  private final FakeActionExecutor cluster = new FakeActionExecutor();
  private final BlockingQueue<String> enqueued = new LinkedBlockingQueue<>();
  private final List<Duration> sleeps = Collections.synchronizedList(new ArrayList<>());
  private final BlockingQueue<RuntimeException> errors = new LinkedBlockingQueue<>();
  private final ActionRunner runner =
      new ActionRunner(
          cluster,
          TestSchedulers.recordingSleeps(sleeps),
          new Enqueuer() {
            @Override
            public void enqueue(String nodeWright) {
              enqueued.add(nodeWright);
            }

            @Override
            public void enqueueAll() {
              enqueued.add("all");
            }
          },
          errors::add);

  @Test
  void aNodeIsBusyUntilItsSequenceEndsAndThenAllAreEnqueued() throws InterruptedException {
    CountDownLatch answer = blockAction("slow");

    runner.startNodes(
        aDecision(aSequence("n1", anAction("slow")), aSequence("n2", anAction("quick"))));

    assertEquals("all", enqueued.take()); // n2 has finished
    assertEquals(Map.of("n1", "tuning"), runner.busyNodes());
    answer.countDown();
    assertEquals("all", enqueued.take());
    assertEquals(Map.of(), runner.busyNodes());
  }

  @Test
  void aSecondSequenceForABusyNodeIsDropped() throws InterruptedException {
    CountDownLatch answer = blockAction("slow");
    runner.startNodes(aDecision(aSequence("n1", anAction("slow"))));

    runner.startNodes(aDecision(aSequence("n1", anAction("second"))));
    answer.countDown();
    enqueued.take();

    assertEquals(List.of("slow"), cluster.calls());
  }

  @Test
  void aFailureOnOneNodeDoesNotAffectOthers() throws InterruptedException {
    cluster.answers(
        "broken",
        () -> {
          throw new IllegalStateException("our bug");
        });

    runner.startNodes(
        aDecision(
            aSequence("n1", anAction("broken"), anAction("rest")),
            aSequence("n2", anAction("fine"))));
    enqueued.take();
    enqueued.take();

    assertEquals("our bug", errors.remove().getMessage());
    assertEquals(List.of("broken", "fine"), cluster.calls().stream().sorted().toList());
    assertEquals(Map.of(), runner.busyNodes());
  }

  @Test
  void theFirstFailureIsRetriedImmediatelyAndLaterOnesBackOff() throws InterruptedException {
    cluster.answers(
        "record",
        () -> {
          throw new KubernetesClientException("the test failed", 422, null);
        });

    for (int i = 0; i < 4; i++) {
      runner.startNodes(aDecision(aSequence("n1", anAction("record"))));
      enqueued.take();
    }

    assertEquals(3, sleeps.size());
    assertEquals(
        true,
        sleeps.get(0).toMillis() >= 1000
            && sleeps.get(1).toMillis() >= 2000
            && sleeps.get(2).toMillis() >= 4000,
        sleeps::toString);
  }

  @Test
  void aSuccessEndsTheBackOff() throws InterruptedException {
    FakeActionExecutor.ScriptedOutcome fails =
        () -> {
          throw new KubernetesClientException("the test failed", 409, null);
        };
    cluster.answers("record", fails, () -> Outcome.DONE, fails, () -> Outcome.DONE);

    for (int i = 0; i < 4; i++) {
      runner.startNodes(aDecision(aSequence("n1", anAction("record"))));
      enqueued.take();
    }

    assertEquals(List.of(), sleeps);
  }

  @Test
  void aNoOpSequenceEnqueuesOnlyItsNodeWright() throws InterruptedException {
    CountDownLatch answer = blockAction("status", Outcome.UNCHANGED);
    runner.startOwn(anOwnDecision(anAction("status")));

    assertEquals(true, runner.ownSequenceRunning("tuning"));
    answer.countDown();

    assertEquals("tuning", enqueued.take());
    assertEquals(false, runner.ownSequenceRunning("tuning"));
  }

  @Test
  void stopWaitsForRequestsInFlight() throws InterruptedException {
    CountDownLatch answer = blockAction("slow");
    runner.startNodes(aDecision(aSequence("n1", anAction("slow"), anAction("rest"))));
    while (cluster.calls().isEmpty()) {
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

    assertEquals(List.of("slow"), cluster.calls());
    runner.startNodes(aDecision(aSequence("n2", anAction("late"))));
    assertEquals(Map.of(), runner.busyNodes());
  }

  private CountDownLatch blockAction(String name) {
    return blockAction(name, Outcome.DONE);
  }

  private CountDownLatch blockAction(String name, Outcome then) {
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
