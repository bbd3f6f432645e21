package io.nodewright.controller.cache;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.controller.FakeKubeApi;
import io.nodewright.controller.ManualTime;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.lifecycle.JobFacts;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Which cache entries are read again, how often, and what counts as a correction.
class CacheVerifierTest {
  private static final String GET = "GET /apis/batch/v1/namespaces/nodewright/jobs/job";

  private final FakeKubeApi server = new FakeKubeApi();
  private final ManualTime time = new ManualTime();
  private final Scheduler scheduler = time.scheduler();
  private final Caches caches = TestCaches.empty();
  private final TrimmedCache<Job, JobFacts> jobs = caches.jobs();
  private boolean leading = true;
  private int wakeUps;
  private final CacheVerifier verifier =
      new CacheVerifier(
          server,
          scheduler,
          "nodewright",
          new LiveReadQueue(scheduler, () -> wakeUps++),
          () -> leading);

  @BeforeEach
  void start() {
    caches.verifyWith(verifier, new JobReads(server, "nodewright", () -> caches));
    verifier.start();
  }

  @Test
  void nothingIsReadWhileTheWatchConfirmsEachResponseWithinAMinute() {
    jobs.write(() -> TestJobs.job(""));
    time.advance(ofSeconds(59));
    jobs.put("job", TestJobs.job(""));

    time.advance(ofHours(1));

    assertEquals(0, server.requests().size());
  }

  @Test
  void aResponseThatTheWatchNeverConfirmsIsCorrected() {
    jobs.write(() -> TestJobs.job(""));
    server.answers(GET, TestJobs.job("Complete"));

    time.advance(ofSeconds(80));

    assertEquals(Optional.of(false), jobs.view("job").map(JobFacts::unfinished));
    assertEquals(1, verifier.corrections().get("Job"));
    assertEquals(1, wakeUps);
  }

  @Test
  void aTerminatingJobWhoseDeletionWasLostIsDropped() {
    jobs.put("job", terminating());

    time.advance(ofSeconds(80));

    assertEquals(Optional.empty(), jobs.view("job"));
    assertEquals(1, verifier.corrections().get("Job"));
  }

  @Test
  void aJobThatReallyStaysIsReadOnceAMinuteAndIsNoCorrection() {
    jobs.put("job", terminating());
    server.answers(GET, terminating());

    time.advance(ofSeconds(610));

    assertEquals(10, server.requests().size());
    assertEquals(0, verifier.corrections().get("Job"));
  }

  @Test
  void aReadThatIsJustAheadOfTheWatchIsNoCorrection() {
    jobs.put("job", terminating());
    time.advance(ofSeconds(71));
    assertEquals(1, server.requests().size());

    jobs.remove("job");
    time.advance(ofHours(1));

    assertEquals(0, verifier.corrections().get("Job"));
  }

  @Test
  void aFailedReadIsRepeated() {
    jobs.put("job", terminating());
    server.refuses(GET, new StatusBuilder().withCode(500));
    time.advance(ofSeconds(100));
    assertTrue(jobs.view("job").isPresent());

    server.forgets(GET);
    time.advance(ofSeconds(100));

    assertEquals(Optional.empty(), jobs.view("job"));
  }

  @Test
  void readsAreLimitedAndEveryEntryGetsItsTurn() {
    for (int i = 0; i < 1_000; i++) {
      Job job = TestJobs.job("Complete");
      job.getMetadata().setName("job-" + i);
      server.answers(GET + "-" + i, job);
      jobs.write(() -> job);
    }

    time.advance(ofSeconds(70));
    assertEquals(50, server.requests().size());

    time.advance(ofSeconds(190));
    assertEquals(1_000, server.requests().stream().distinct().count());
  }

  @Test
  void aStandbyReadsNothing() {
    leading = false;
    jobs.put("job", terminating());

    time.advance(ofHours(1));

    assertEquals(0, server.requests().size());
  }

  private static Job terminating() {
    Job job = TestJobs.job("Complete");
    job.getMetadata().setDeletionTimestamp("2026-03-04T10:00:00Z");
    return job;
  }
}
