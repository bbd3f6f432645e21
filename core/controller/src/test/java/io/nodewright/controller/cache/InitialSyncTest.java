package io.nodewright.controller.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobListBuilder;
import io.nodewright.controller.FakeKubeApi;
import io.nodewright.controller.TestSchedulers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// A new leader lists Jobs from the API server before it reconciles.
class InitialSyncTest {

  private static final String JOBS = "GET /apis/batch/v1/namespaces/nodewright/jobs";

  private final FakeKubeApi server = new FakeKubeApi();
  private final Caches caches = TestCaches.empty();
  private final Deque<Runnable> later = new ArrayDeque<>();
  private final AtomicLong term = new AtomicLong(1);
  private final InitialSync look =
      new InitialSync(
          new JobReads(server, "nodewright", () -> caches),
          new LiveReads(TestSchedulers.manual((_, task) -> later.add(task), () -> 0), () -> {}),
          term::get);

  @Test
  @DisplayName("a new leader learns of Jobs that its watch has not delivered yet")
  void jobsThatNoWatchHasShown() {
    server.answers(
        JOBS,
        new JobListBuilder().withMetadata(new ListMeta()).withItems(SeenJobs.job("")).build());
    look.begin();
    assertEquals(false, look.done());

    later.remove().run();

    assertEquals(true, look.done());
    assertTrue(caches.jobs().view("job").isPresent());
    assertTrue(server.requests().getLast().body().contains("status.successful=0"));
  }

  @Test
  @DisplayName("a failed list is retried, and each leadership term needs its own list")
  void rebased() {
    server.refuses(JOBS, new StatusBuilder().withCode(403));
    look.begin();
    later.remove().run();
    assertEquals(false, look.done());

    server.answers(JOBS, new JobListBuilder().withMetadata(new ListMeta()).build());
    later.remove().run();
    assertEquals(true, look.done());

    term.incrementAndGet();
    assertEquals(false, look.done());
  }

  @Test
  @DisplayName("a late response from an earlier leadership term changes nothing")
  void answeredLate() {
    server.answers(JOBS, new JobListBuilder().withMetadata(new ListMeta()).build());
    look.begin();
    term.incrementAndGet();
    look.begin();
    later.removeLast().run();
    assertEquals(true, look.done());

    later.removeLast().run();

    assertEquals(true, look.done());
  }
}
