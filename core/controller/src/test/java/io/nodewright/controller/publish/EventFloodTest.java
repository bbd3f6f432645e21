package io.nodewright.controller.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.nodewright.controller.FakeKubeApi;
import io.nodewright.controller.port.SystemScheduler;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.Action.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventFloodTest {

  private static final String POST = "POST /apis/events.k8s.io/v1/namespaces/default/events";

  private final FakeKubeApi api = new FakeKubeApi();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private long nanos;
  private final EventWriter writer =
      new EventWriter(
          api,
          new SystemScheduler() {
            @Override
            public void after(Duration delay, Runnable task) {
              tasks.add(task);
            }

            @Override
            public long nanoTime() {
              return nanos;
            }

            @Override
            public void sleep(Duration duration) {
              nanos += duration.toNanos();
              api.answers(POST, "created"); // any outage ends while the writer waits
            }
          },
          "operator-0");

  @Test
  void normalEventsBeyondTheBurstBecomeOneSummary() {
    api.answers(POST, "created");

    List<String> sent = record(1_000, false);

    assertEquals(EventAggregator.BURST + 1, sent.size());
    assertTrue(
        sent.getLast().contains("Combined 975 similar events. Latest on node n999: note"),
        sent.getLast());
  }

  @Test
  void everyWarningIsWritten() {
    api.answers(POST, "created");

    assertEquals(5_000, record(5_000, true).size());
  }

  @ParameterizedTest
  @CsvSource({"429, 2", "503, 2", "403, 1"})
  void aWarningIsRetriedIfThatCanHelp(int code, int requests) {
    api.refuses(POST, new StatusBuilder().withCode(code).withMessage("no"));

    assertEquals(requests, record(1, true).size());
  }

  private List<String> record(int nodes, boolean warning) {
    for (int i = 0; i < nodes; i++) {
      writer.record(
          new Action.Event(
              new Subject.OfNode("n" + i, "uid"),
              new Subject.OfNodeWright("nw", "uid"),
              warning,
              "Apply",
              "apply",
              "note",
              Instant.EPOCH));
    }
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
    return api.events();
  }
}
