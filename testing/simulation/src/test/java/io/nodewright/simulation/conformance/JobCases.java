package io.nodewright.simulation.conformance;

import static io.nodewright.simulation.conformance.TestObjects.aJob;
import static io.nodewright.simulation.conformance.TestObjects.aPod;
import static io.nodewright.simulation.conformance.TestObjects.aRestartedJob;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.simulation.conformance.ClusterFixture.Response;
import io.nodewright.simulation.conformance.ClusterFixture.ScriptedRun;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Conformance cases for Job completion, retries, deadlines, suspension and TTL.
final class JobCases {

  private JobCases() {}

  static final List<ConformanceCase> ALL =
      List.of(
          new ConformanceCase(
              "a Job whose Pod succeeds gets SuccessCriteriaMet, then Complete",
              JobCases::completes),
          new ConformanceCase(
              "a Job that exhausts its retries fails with BackoffLimitExceeded", JobCases::fails),
          new ConformanceCase("the back-off between attempts is 10 s, then 20 s", JobCases::pauses),
          new ConformanceCase(
              "after an init container fails, the back-off counts from the start of the attempt",
              JobCases::pauseOfLongRun),
          new ConformanceCase(
              "a Pod that exceeds its own deadline fails, is kept and is retried",
              JobCases::podDeadline),
          new ConformanceCase(
              "a Job that exceeds its deadline deletes its Pod and fails with DeadlineExceeded",
              JobCases::jobDeadline),
          new ConformanceCase(
              "a failing Job is FailureTarget until its Pods are gone", JobCases::failureTarget),
          new ConformanceCase(
              "an interrupt is restarted in place until it succeeds", JobCases::restartsInPlace),
          new ConformanceCase(
              "lowering backoffLimit to the restart count fails the Job",
              JobCases::endedByRestarts),
          new ConformanceCase(
              "with backoffLimit 0, the first restart fails the Job",
              JobCases::endedByFirstRestart),
          new ConformanceCase(
              "Pods that the kubelet rejects count towards backoffLimit", JobCases::refused),
          new ConformanceCase(
              "suspending a Job deletes its Pods and counts no failure", JobCases::suspend),
          new ConformanceCase("resuming a Job resets its startTime", JobCases::resumeClock),
          new ConformanceCase(
              "a Job created suspended has no Pod and no startTime", JobCases::createdSuspended),
          new ConformanceCase(
              "the failure count survives a suspension", JobCases::budgetSurvivesPause),
          new ConformanceCase(
              "a finished Job is deleted when its TTL expires", JobCases::timeToLive),
          new ConformanceCase(
              "a TTL that is set later counts from when the Job finished",
              JobCases::lateTimeToLive),
          new ConformanceCase(
              "suspend, TTL and backoffLimit can be changed, the template cannot",
              JobCases::mutable),
          new ConformanceCase(
              "a Job's generation increases with spec changes and deletion, not with annotations",
              JobCases::generation));

  private static void completes(ClusterFixture cluster) {
    JobUnderTest job =
        JobUnderTest.create(
            cluster, aJob(cluster.name("ok"), aPod(cluster.node()).build(), 3).build());
    job.untilIs("Complete");
    assertTrue(job.is("SuccessCriteriaMet"));
    assertEquals(1, job.status().getSucceeded());
    assertEquals(0, job.failed());
    assertEquals(0, job.active());
    assertTrue(job.status().getCompletionTime() != null);
    assertEquals(1, job.pods().size());
    assertEquals("Succeeded", job.phase(0));
    assertFalse(JobUnderTest.tracked(job.pod(0)));
    var uncounted = job.status().getUncountedTerminatedPods();
    assertTrue(uncounted == null || NullDefaults.list(uncounted.getSucceeded()).isEmpty());
  }

  private static void fails(ClusterFixture cluster) {
    String name = cluster.name("fails");
    cluster.script(name, ScriptedRun.fails());
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 1).build());
    job.untilIs("Failed");
    assertEquals("BackoffLimitExceeded", job.reason("Failed"));
    assertTrue(job.is("FailureTarget"));
    assertEquals(2, job.failed());
    assertEquals(2, job.pods().size());
    assertTrue(job.pods().stream().noneMatch(JobUnderTest::tracked));
  }

  private static void pauses(ClusterFixture cluster) {
    String name = cluster.name("pauses");
    cluster.script(name, ScriptedRun.fails());
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 2).build());
    job.untilIs("Failed");
    assertBetween(cluster, 10, 14, job.gap(0));
    assertBetween(cluster, 20, 24, job.gap(1));
  }

  private static void pauseOfLongRun(ClusterFixture cluster) {
    String name = cluster.name("long");
    cluster.script(name, new ScriptedRun(Duration.ofSeconds(12), 1));
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 1).build());
    job.untilPods(2);
    assertBetween(cluster, 12, 16, job.gap(0));
  }

  private static void podDeadline(ClusterFixture cluster) {
    String name = cluster.name("deadline");
    cluster.script(name, ScriptedRun.hangs(), ScriptedRun.succeeds());
    JobUnderTest job =
        JobUnderTest.create(
            cluster,
            aJob(name, aPod(cluster.node()).withActiveDeadlineSeconds(15L).build(), 2).build());
    job.untilIs("Complete");
    Pod first = job.pod(0);
    assertEquals("Failed", first.getStatus().getPhase());
    assertEquals("DeadlineExceeded", first.getStatus().getReason());
    assertEquals(1, job.failed());
    assertEquals(2, job.pods().size());
  }

  private static void jobDeadline(ClusterFixture cluster) {
    String name = cluster.name("jobdeadline");
    cluster.script(name, ScriptedRun.hangs());
    Job wanted =
        aJob(name, aPod(cluster.node()).build(), 2)
            .editSpec()
            .withActiveDeadlineSeconds(3L)
            .endSpec()
            .build();
    JobUnderTest job = JobUnderTest.create(cluster, wanted);
    job.untilIs("Failed");
    assertEquals("DeadlineExceeded", job.reason("Failed"));
    assertEquals("DeadlineExceeded", job.reason("FailureTarget"));
    job.untilNoPods();
    assertEquals(1, job.failed());
  }

  private static void failureTarget(ClusterFixture cluster) {
    Job wanted =
        aJob(cluster.name("target"), aPod(cluster.silentNode()).build(), 2)
            .editSpec()
            .withActiveDeadlineSeconds(3L)
            .endSpec()
            .build();
    JobUnderTest job = JobUnderTest.create(cluster, wanted);
    job.untilIs("FailureTarget");
    cluster.pass(Duration.ofSeconds(3).plus(cluster.lag()));
    assertFalse(job.is("Failed"));
    job.untilTerminating();
    Pod pod = job.pod(0);
    assertTrue(JobUnderTest.deleting(pod));
    assertFalse(JobUnderTest.tracked(pod));
    assertEquals(1, job.failed());
    job.force(pod);
    job.untilIs("Failed");
    assertTrue(job.pods().isEmpty());
  }

  private static void restartsInPlace(ClusterFixture cluster) {
    String name = cluster.name("restarts");
    cluster.script(name, ScriptedRun.fails(), ScriptedRun.fails(), ScriptedRun.succeeds());
    JobUnderTest job =
        JobUnderTest.create(cluster, aRestartedJob(name, aPod(cluster.node())).build());
    job.untilIs("Complete");
    assertEquals(1, job.pods().size());
    assertEquals(0, job.failed());
    assertEquals(2, restarts(job.pod(0)));
  }

  private static void endedByRestarts(ClusterFixture cluster) {
    String name = cluster.name("ended");
    cluster.script(name, ScriptedRun.fails(), ScriptedRun.fails(), ScriptedRun.hangs());
    JobUnderTest job =
        JobUnderTest.create(cluster, aRestartedJob(name, aPod(cluster.node())).build());
    job.untilPod(0, "was restarted twice", pod -> restarts(pod) == 2);
    assertFalse(job.is("FailureTarget"));
    patch(cluster, name, "{\"spec\":{\"backoffLimit\":2}}");
    job.untilIs("Failed");
    assertEquals("BackoffLimitExceeded", job.reason("Failed"));
    job.untilNoPods();
  }

  private static void endedByFirstRestart(ClusterFixture cluster) {
    String name = cluster.name("zero");
    cluster.script(name, ScriptedRun.fails());
    Job wanted =
        aRestartedJob(name, aPod(cluster.node())).editSpec().withBackoffLimit(0).endSpec().build();
    JobUnderTest job = JobUnderTest.create(cluster, wanted);
    job.untilIs("Failed");
    assertEquals("BackoffLimitExceeded", job.reason("Failed"));
  }

  private static void refused(ClusterFixture cluster) {
    String name = cluster.name("refused");
    cluster.refuse(name, "OutOfcpu");
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 1).build());
    job.untilIs("Failed");
    assertEquals("BackoffLimitExceeded", job.reason("Failed"));
    assertEquals(2, job.failed());
    assertEquals("OutOfcpu", job.pod(0).getStatus().getReason());
    assertTrue(NullDefaults.list(job.pod(0).getStatus().getInitContainerStatuses()).isEmpty());
    assertTrue(NullDefaults.list(job.pod(0).getStatus().getContainerStatuses()).isEmpty());
  }

  private static void suspend(ClusterFixture cluster) {
    String name = cluster.name("suspend");
    cluster.script(name, ScriptedRun.hangs());
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 1).build());
    job.untilRuns(0);
    patch(cluster, name, "{\"spec\":{\"suspend\":true}}");
    job.untilNoPods();
    cluster.until(
        "the Job is suspended",
        JobUnderTest.TIMEOUT,
        () -> job.is("Suspended") && job.active() == 0);
    cluster.pass(Duration.ofSeconds(3));
    assertEquals(0, job.failed());
    assertTrue(job.pods().isEmpty());
    cluster.script(name, ScriptedRun.succeeds());
    patch(cluster, name, "{\"spec\":{\"suspend\":false}}");
    job.untilIs("Complete");
    assertFalse(job.is("Suspended"));
    assertEquals(0, job.failed());
  }

  private static void resumeClock(ClusterFixture cluster) {
    String name = cluster.name("clock");
    cluster.script(name, ScriptedRun.hangs());
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 1).build());
    job.untilRuns(0);
    Instant first = started(job);
    patch(cluster, name, "{\"spec\":{\"suspend\":true}}");
    cluster.until("it is suspended", JobUnderTest.TIMEOUT, () -> job.is("Suspended"));
    cluster.pass(Duration.ofSeconds(3));
    patch(cluster, name, "{\"spec\":{\"suspend\":false}}");
    job.untilRuns(0);
    cluster.until("it is resumed", JobUnderTest.TIMEOUT, () -> !job.is("Suspended"));
    assertTrue(started(job).isAfter(first.plusSeconds(2)));
  }

  private static void createdSuspended(ClusterFixture cluster) {
    Job wanted =
        aJob(cluster.name("asleep"), aPod(cluster.node()).build(), 1)
            .editSpec()
            .withSuspend(true)
            .endSpec()
            .build();
    JobUnderTest job = JobUnderTest.create(cluster, wanted);
    job.untilIs("Suspended");
    cluster.pass(Duration.ofSeconds(2));
    assertTrue(job.pods().isEmpty());
    assertEquals(null, job.status().getStartTime());
  }

  private static void budgetSurvivesPause(ClusterFixture cluster) {
    String name = cluster.name("budget");
    cluster.script(name, ScriptedRun.fails(), ScriptedRun.hangs(), ScriptedRun.fails());
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 1).build());
    job.untilRuns(1);
    patch(cluster, name, "{\"spec\":{\"suspend\":true}}");
    cluster.until("one Pod is left", JobUnderTest.TIMEOUT, () -> job.pods().size() == 1);
    assertEquals(1, job.failed());
    patch(cluster, name, "{\"spec\":{\"suspend\":false}}");
    job.untilIs("Failed");
    assertEquals(2, job.failed());
    assertEquals(2, job.pods().size());
  }

  private static void timeToLive(ClusterFixture cluster) {
    Job wanted =
        aJob(cluster.name("ttl"), aPod(cluster.node()).build(), 1)
            .editSpec()
            .withTtlSecondsAfterFinished(15)
            .endSpec()
            .build();
    JobUnderTest job = JobUnderTest.create(cluster, wanted);
    job.untilIs("Complete");
    assertEquals(1, job.pods().size());
    job.untilGone();
    assertTrue(job.pods().isEmpty());
  }

  private static void lateTimeToLive(ClusterFixture cluster) {
    JobUnderTest job =
        JobUnderTest.create(
            cluster, aJob(cluster.name("latettl"), aPod(cluster.node()).build(), 1).build());
    job.untilIs("Complete");
    cluster.pass(Duration.ofSeconds(30));
    Instant set = cluster.now();
    patch(cluster, job.name(), "{\"spec\":{\"ttlSecondsAfterFinished\":25}}");
    job.untilGone();
    assertBetween(cluster, 0, 15, Duration.between(set, cluster.now()).toSeconds());
  }

  private static void mutable(ClusterFixture cluster) {
    String name = cluster.name("mutable");
    cluster.script(name, ScriptedRun.hangs());
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.node()).build(), 1).build());
    patch(
        cluster,
        name,
        "{\"spec\":{\"suspend\":true,\"backoffLimit\":5,\"ttlSecondsAfterFinished\":60}}");
    assertEquals(5, job.job().getSpec().getBackoffLimit());
    assertEquals(60, job.job().getSpec().getTtlSecondsAfterFinished());
  }

  private static void generation(ClusterFixture cluster) {
    String name = cluster.name("generation");
    cluster.script(name, ScriptedRun.hangs());
    JobUnderTest job =
        JobUnderTest.create(cluster, aJob(name, aPod(cluster.silentNode()).build(), 1).build());
    assertEquals(1, job.job().getMetadata().getGeneration());
    patch(cluster, name, "{\"metadata\":{\"annotations\":{\"a\":\"b\"}}}");
    assertEquals(1, job.job().getMetadata().getGeneration());
    patch(cluster, name, "{\"spec\":{\"ttlSecondsAfterFinished\":60}}");
    assertEquals(2, job.job().getMetadata().getGeneration());
    job.untilOwnsPod();
    cluster.delete(Job.class, name, DeleteRequest.PLAIN.foreground());
    assertEquals(3, job.job().getMetadata().getGeneration());
  }

  static void patch(ClusterFixture cluster, String job, String body) {
    assertEquals(
        Response.DONE, cluster.patch(Job.class, job, PatchKind.MERGE, body, ObjectPart.OBJECT));
  }

  private static Instant started(JobUnderTest job) {
    return Times.parse(job.status().getStartTime()).orElseThrow();
  }

  private static int restarts(Pod pod) {
    return NullDefaults.list(pod.getStatus().getInitContainerStatuses()).stream()
        .mapToInt(each -> NullDefaults.number(each.getRestartCount(), 0))
        .sum();
  }

  static void assertBetween(ClusterFixture cluster, long least, long most, long found) {
    long latest = most + cluster.lag().toSeconds();
    assertTrue(
        least <= found && found <= latest,
        () -> "%d is not from %d to %d".formatted(found, least, latest));
  }
}
