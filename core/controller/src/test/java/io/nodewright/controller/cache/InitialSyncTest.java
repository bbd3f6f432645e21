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
  private final InitialSync sync =
      new InitialSync(
          new JobReads(server, "nodewright", () -> caches),
          new LiveReadQueue(TestSchedulers.manual((_, task) -> later.add(task), () -> 0), () -> {}),
          term::get);

  @Test
  @DisplayName("a new leader learns of Jobs that its watch has not delivered yet")
  void jobsThatNoWatchHasShown() {
    server.answers(
        JOBS,
        new JobListBuilder().withMetadata(new ListMeta()).withItems(TestJobs.job("")).build());
    sync.begin();
    assertEquals(false, sync.done());

    later.remove().run();

    assertEquals(true, sync.done());
    assertTrue(caches.jobs().view("job").isPresent());
    assertTrue(server.requests().getLast().body().contains("status.successful=0"));
  }

  @Test
  @DisplayName("a failed list is retried, and each leadership term needs its own list")
  void retriesAndNewTerm() {
    server.refuses(JOBS, new StatusBuilder().withCode(403));
    sync.begin();
    later.remove().run();
    assertEquals(false, sync.done());

    server.answers(JOBS, new JobListBuilder().withMetadata(new ListMeta()).build());
    later.remove().run();
    assertEquals(true, sync.done());

    term.incrementAndGet();
    assertEquals(false, sync.done());
  }

  @Test
  @DisplayName("a late response from an earlier leadership term changes nothing")
  void answeredLate() {
    server.answers(JOBS, new JobListBuilder().withMetadata(new ListMeta()).build());
    sync.begin();
    term.incrementAndGet();
    sync.begin();
    later.removeLast().run();
    assertEquals(true, sync.done());

    later.removeLast().run();

    assertEquals(true, sync.done());
  }
}
