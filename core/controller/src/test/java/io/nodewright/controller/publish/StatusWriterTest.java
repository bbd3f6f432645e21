package io.nodewright.controller.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.seen.Enqueuer;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.TestSchedulers;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/// Status writes never overlap, redundant ones are skipped, and the latest status wins.
class StatusWriterTest {

  private long now;
  private Duration writeDuration = Duration.ZERO;
  private boolean conflict;
  private boolean busy;
  private Optional<String> refusal = Optional.empty();
  private final Deque<Runnable> delayed = new ArrayDeque<>();
  private final List<Duration> delays = new ArrayList<>();
  private final List<String> written = new ArrayList<>();
  private final List<String> enqueued = new ArrayList<>();
  private final StatusWriter writer =
      new StatusWriter(
          new FakeStore(),
          new RecordingEnqueuer(),
          TestSchedulers.manual(
              (delay, task) -> {
                delays.add(delay);
                delayed.add(task);
              },
              () -> now));

  @Test
  void anUrgentStatusIsWrittenAtOnce() {
    assertEquals(true, writer.write(anObject(PublishedStatus.NONE), aStatus("1/3")));
    assertEquals(List.of("1/3"), written);
  }

  @Test
  void anUnchangedStatusIsNotWritten() {
    NodeWrightView seen = anObject(aStatus("1/3"));

    assertEquals(false, writer.write(seen, aStatus("1/3")));
    writer.writeSoon(seen, aStatus("1/3"));
    runNext();

    assertEquals(List.of(), written);
    assertEquals(
        List.of(), enqueued); // otherwise each reconcile would request the same write again
  }

  @Test
  void nonUrgentWritesAreCoalescedToOnePerSecond() {
    NodeWrightView seen = anObject(PublishedStatus.NONE);
    writer.writeSoon(seen, aStatus("0/3"));
    runNext();
    now += Duration.ofMillis(300).toNanos();

    writer.writeSoon(seen, aStatus("1/3"));
    writer.writeSoon(seen, aStatus("2/3"));
    runNext();

    assertEquals(List.of("0/3", "2/3"), written);
    assertEquals(List.of(Duration.ZERO, Duration.ofMillis(700)), delays);
  }

  /// The pause is nine times the write's duration, or less if the status would get too stale.
  @ParameterizedTest
  @CsvSource({"1, 9", "5, 5", "25, 1"})
  void aSlowWriteDelaysTheNextOne(int seconds, int pause) {
    NodeWrightView seen = anObject(PublishedStatus.NONE);
    writeDuration = Duration.ofSeconds(seconds);
    writer.writeSoon(seen, aStatus("0/3"));
    runNext();

    writer.writeSoon(seen, aStatus("1/3"));

    assertEquals(List.of(Duration.ZERO, Duration.ofSeconds(pause)), delays);
  }

  @Test
  void failedWritesAreRereadAndLoggedOnce() {
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    Logger logger = (Logger) LoggerFactory.getLogger(StatusWriter.class);
    logger.addAppender(logged);
    logger.setLevel(Level.INFO); // the test configuration does not log at this level
    NodeWrightView seen = anObject(PublishedStatus.NONE);
    busy = true;
    for (int i = 0; i < 3; i++) {
      writer.writeSoon(seen, aStatus(i + "/3"));
      runNext(); // the write
      runNext(); // the reread, after a back-off
    }
    busy = false;
    writer.writeSoon(seen, aStatus("3/3"));
    runNext();
    logger.detachAppender(logged);
    logger.setLevel(null);

    assertEquals(List.of("read", "read", "read", "3/3"), written);
    assertEquals(
        List.of(
            "WARN failed to update status; it is stale until a retry succeeds",
            "INFO status updates have recovered"),
        logged.list.stream()
            .map(event -> event.getLevel() + " " + event.getFormattedMessage())
            .toList());
  }

  @Test
  void anUrgentStatusReplacesAPendingOne() {
    NodeWrightView seen = anObject(PublishedStatus.NONE);
    writer.writeSoon(seen, aStatus("1/3"));
    writer.write(seen, aStatus("2/3"));
    runNext();

    assertEquals(List.of("2/3"), written);
  }

  @Test
  void aConflictRereadsAndRequeues() {
    conflict = true;
    writer.writeSoon(anObject(PublishedStatus.NONE), aStatus("1/3"));
    runNext(); // the write
    assertEquals(true, writer.writing("tuning"));
    assertEquals(List.of(), enqueued);
    runNext(); // the reread, after a back-off
    assertEquals(false, writer.writing("tuning"));

    assertEquals(List.of("read"), written);
    assertEquals(List.of("tuning"), enqueued);
  }

  @Test
  void aRejectedWriteBlocksNothingAndIsRetriedLater() {
    refusal = Optional.of("NodeWright \"tuning\" is invalid");
    NodeWrightView seen = anObject(PublishedStatus.NONE);
    writer.writeSoon(seen, aStatus("1/3"));
    runNext();

    assertEquals(false, writer.writing("tuning"));
    assertEquals(List.of("tuning"), enqueued);
    writer.writeSoon(seen, aStatus("2/3")); // as the enqueued reconcile would
    assertEquals(List.of(Duration.ZERO, Duration.ofSeconds(30)), delays);
    refusal = Optional.empty();
    runNext();
    assertEquals(List.of("2/3"), written);
  }

  @Test
  void aStatusDecidedDuringAWriteIsDroppedAndDecidedAgain() {
    NodeWrightView seen = anObject(PublishedStatus.NONE);
    conflict = true;
    writer.writeSoon(seen, aStatus("1/3"));
    runNext(); // the write conflicts, and counts as in flight until the object is reread
    conflict = false;

    writer.writeSoon(seen, aStatus("2/3"));
    delayed.removeLast().run();
    runNext();

    assertEquals(List.of("read"), written);
    assertEquals(List.of("tuning"), enqueued);
  }

  @Test
  void aWriteThatFailedIsNoLongerSlow() {
    busy = true;
    writeDuration = Duration.ofSeconds(35);
    writer.writeSoon(anObject(PublishedStatus.NONE), aStatus("1/3"));
    runNext();

    assertEquals(false, writer.slow("tuning"));
  }

  private void runNext() {
    delayed.removeFirst().run();
  }

  private static NodeWrightView anObject(PublishedStatus status) {
    NodeWright stored = new NodeWright();
    stored.getMetadata().setName("tuning");
    stored.getMetadata().setUid("uid");
    stored.getMetadata().setResourceVersion("1");
    NodeWrightView view = NodeWrightViews.of(stored);
    return new NodeWrightView(
        view.name(),
        view.uid(),
        view.resourceVersion(),
        view.generation(),
        view.created(),
        view.paused(),
        view.disabled(),
        view.deleting(),
        view.finalizer(),
        view.operatorVersion(),
        view.spec(),
        view.specProblems(),
        status);
  }

  private static PublishedStatus aStatus(String completeNodes) {
    PublishedStatus none = PublishedStatus.NONE;
    return new PublishedStatus(
        Status.IN_PROGRESS,
        true,
        1,
        none.nodeStatus(),
        none.nodeState(),
        0,
        completeNodes,
        none.packageList(),
        none.conditions(),
        none.nodePriority(),
        0,
        none.nodeOrder(),
        none.nodeBootIds(),
        none.configUpdates(),
        none.compartments());
  }

  private final class FakeStore implements StatusWriter.Store {
    @Override
    public void put(NodeWrightView seen, PublishedStatus status) {
      now += writeDuration.toNanos();
      if (busy) {
        throw new KubernetesClientException("the server has too many requests", 503, null);
      }
      if (conflict) {
        throw new KubernetesClientException("the test failed", 422, null);
      }
      if (refusal.isPresent()) {
        throw new KubernetesClientException(
            refusal.get(),
            422,
            new StatusBuilder()
                .withCode(422)
                .withMessage(refusal.get())
                .withNewDetails()
                .withKind("NodeWright")
                .endDetails()
                .build());
      }
      written.add(status.completeNodes());
    }

    @Override
    public void reread(NodeWrightView seen) {
      written.add("read");
    }
  }

  private final class RecordingEnqueuer implements Enqueuer {
    @Override
    public void enqueue(String nodeWright) {
      enqueued.add(nodeWright);
    }

    @Override
    public void enqueueAll() {
      enqueued.add("all");
    }
  }
}
