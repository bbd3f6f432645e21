package io.nodewright.controller.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.TestSchedulers;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.SystemScheduler;
import io.nodewright.controller.port.WriteFence;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// How one action sequence handles retries, failures and shutdown.
class ActionSequenceTest {

  private final FakeActionExecutor cluster = new FakeActionExecutor();
  private final List<Duration> sleeps = new ArrayList<>();
  private final AtomicBoolean stopping = new AtomicBoolean();

  @Test
  void runsInOrder() throws InterruptedException {
    assertEquals(new ActionSequence.Result.Completed(true), run("record", "metadata", "job"));
    assertEquals(List.of("record", "metadata", "job"), cluster.calls());
  }

  @Test
  void aFailedPreconditionDropsTheRestAndRereads() throws InterruptedException {
    cluster.answers("metadata", failing(422, "the test failed"));

    ActionSequence.Result result = run("record", "metadata", "job");

    assertEquals(RequestFailure.Kind.PRECONDITION, failureOf(result).kind());
    assertEquals(List.of("record", "metadata", "read metadata"), cluster.calls());
    assertEquals(List.of(), sleeps);
  }

  @Test
  @DisplayName("requests to a busy API server are retried with exponential back-off")
  void aBusyServerIsRetriedWithBackOff() throws InterruptedException {
    cluster.answers(
        "record",
        failing(429, "slow down"),
        failing(503, "starting"),
        failing(500, "etcd"),
        () -> Outcome.DONE);

    assertEquals(new ActionSequence.Result.Completed(true), run("record"));
    assertEquals(4, cluster.calls().size());
    assertEquals(3, sleeps.size());
    assertEquals(
        true,
        sleeps.get(0).toMillis() <= 200
            && sleeps.get(1).toMillis() >= 200
            && sleeps.get(2).toMillis() >= 400,
        sleeps::toString);
  }

  @Test
  void retryAfterIsHonored() throws InterruptedException {
    cluster.answers("record", retryAfter(7), () -> Outcome.DONE);

    run("record");

    assertEquals(List.of(Duration.ofSeconds(7)), sleeps);
  }

  @Test
  void aServerThatStaysBusyEndsTheSequence() throws InterruptedException {
    cluster.answers("record", failing(503, "down"));

    assertEquals(RequestFailure.Kind.BUSY, failureOf(run("record", "job")).kind());
    assertEquals(0, Stream.of("job").filter(cluster.calls()::contains).count());
    assertEquals("read record", cluster.calls().getLast());
  }

  @Test
  void afterATimeoutTheRereadIsRetriedUntilItSucceeds() throws InterruptedException {
    cluster.answers("record", unanswered());
    cluster.rereadsOf("record", unanswered(), failing(503, "starting"), () -> Outcome.DONE);

    assertEquals(RequestFailure.Kind.UNANSWERED, failureOf(run("record", "job")).kind());
    assertEquals(List.of("record", "read record", "read record", "read record"), cluster.calls());
  }

  @Test
  void aRejectionIsNeitherRetriedNorReread() throws InterruptedException {
    cluster.answers("record", failing(403, "forbidden"));

    RequestFailure failure = failureOf(run("record", "job"));

    assertEquals(
        new RequestFailure(RequestFailure.Kind.REFUSED, "forbidden", Duration.ZERO), failure);
    assertEquals(List.of("record"), cluster.calls());
  }

  @Test
  void losingLeadershipEndsTheSequence() throws InterruptedException {
    cluster.answers(
        "record",
        () -> {
          WriteFence.closed(System::nanoTime, Duration.ofSeconds(10)).check();
          return Outcome.DONE;
        });

    assertEquals(RequestFailure.Kind.NOT_LEADING, failureOf(run("record", "job")).kind());
    assertEquals(List.of("record"), cluster.calls());
  }

  @Test
  void anEndedOutcomeSkipsTheRestOfTheSequence() throws InterruptedException {
    cluster.answers("job", () -> new Outcome.Deferred("quota"));

    assertInstanceOf(ActionSequence.Result.Deferred.class, run("job", "event"));
    assertEquals(List.of("job"), cluster.calls());
  }

  @Test
  void startsNoActionDuringShutdown() throws InterruptedException {
    cluster.answers(
        "record",
        () -> {
          stopping.set(true);
          return Outcome.DONE;
        });

    run("record", "job");

    assertEquals(List.of("record"), cluster.calls());
  }

  private ActionSequence.Result run(String... names) throws InterruptedException {
    return new ActionSequence(
            cluster,
            RequestLimiter.standard(new SystemScheduler()),
            RequestLimiter.forEvictions(new SystemScheduler()),
            TestSchedulers.recordingSleeps(sleeps),
            stopping::get,
            new Priority(Priority.Level.IN_PROGRESS, 0),
            Stream.of(names).map(TestActions::anAction).toList())
        .run();
  }

  private static RequestFailure failureOf(ActionSequence.Result result) {
    return assertInstanceOf(ActionSequence.Result.Failed.class, result).failure();
  }

  private static FakeActionExecutor.ScriptedOutcome failing(int code, String message) {
    return () -> {
      throw new KubernetesClientException(
          message, code, new StatusBuilder().withCode(code).withMessage(message).build());
    };
  }

  private static FakeActionExecutor.ScriptedOutcome unanswered() {
    return () -> {
      throw new KubernetesClientException("timed out", new IOException("timed out"));
    };
  }

  private static FakeActionExecutor.ScriptedOutcome retryAfter(int seconds) {
    return () -> {
      throw new KubernetesClientException(
          "slow down",
          429,
          new StatusBuilder().withNewDetails().withRetryAfterSeconds(seconds).endDetails().build());
    };
  }
}
