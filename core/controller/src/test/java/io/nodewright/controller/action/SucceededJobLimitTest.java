package io.nodewright.controller.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.controller.FakeKubeApi;
import io.nodewright.controller.TestSchedulers;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.cache.TestCaches;
import io.nodewright.controller.cache.TestJobs;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.SystemScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SucceededJobLimitTest {

  private static final String DELETE = "DELETE /apis/batch/v1/namespaces/nodewright/jobs/";

  private final FakeKubeApi server = new FakeKubeApi();
  private final Caches caches = TestCaches.empty();

  @Test
  void theOldestGoFirstWithTheirPods() {
    add("a", "Complete", 2, true);
    add("b", "Complete", 3, true);

    enforce(TestSchedulers.inline(), 1);

    assertEquals(
        List.of(DELETE + "b"), server.requests().stream().map(FakeKubeApi.Request::line).toList());
    assertTrue(server.requests().getFirst().body().contains("Background"));
  }

  @Test
  void failedRecentAndUnrecordedJobsStay() {
    add("failed", "Failed", 5, true);
    add("recent", "Complete", 0, true);
    add("unrecorded", "Complete", 5, false);

    enforce(TestSchedulers.inline(), 0);

    assertEquals(List.of(), server.requests());
  }

  @Test
  void aSlowDeletionDoesNotDelayTheNext() {
    add("slow", "Complete", 3, true);
    add("next", "Complete", 2, true);
    List<Runnable> workers = new ArrayList<>();
    List<String> answered = new ArrayList<>();
    server.during(DELETE + "next", () -> answered.add("next"));
    server.during(
        DELETE + "slow",
        () -> {
          workers.stream().skip(1).forEach(Runnable::run);
          answered.add("slow");
        });

    enforce(
        new SystemScheduler() {
          @Override
          public void spawn(Runnable task) {
            workers.add(task);
          }

          @Override
          public void await(CompletableFuture<?> signal) {
            workers.getFirst().run();
          }
        },
        0);

    assertEquals(List.of("next", "slow"), answered);
  }

  private void enforce(Scheduler scheduler, int limit) {
    new SucceededJobLimit(server, scheduler, "nodewright", limit).enforce(caches.jobs());
  }

  private void add(String name, String condition, int minutesAgo, boolean recorded) {
    Job job = TestJobs.job(condition);
    job.getMetadata().setName(name);
    job.getMetadata().setUid("uid-of-" + name);
    job.getMetadata().setAnnotations(Map.of(Keys.STATE_RECORDED, String.valueOf(recorded)));
    job.getStatus()
        .getConditions()
        .getFirst()
        .setLastTransitionTime(Instant.now().minus(Duration.ofMinutes(minutesAgo)).toString());
    caches.jobs().put(name, job);
  }
}
