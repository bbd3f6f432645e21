package io.nodewright.engine.interrupt;

import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Attempt.ContainerState;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// When an interrupt Job exceeds its restart limit, and how its result updates the package records.
class InterruptJobTest {

  private static final Instant NOW = Instant.parse("2026-03-04T10:00:00Z");
  private static final PackageRef A = new PackageRef("a", "1.0.0");
  private static final PackageRef B = new PackageRef("b", "1.0.0");
  private static final ContainerState BACK_OFF =
      new ContainerState.Waiting("CrashLoopBackOff", "back-off 20s");
  private static final ContainerState RUNNING = new ContainerState.Running();
  private static final ContainerState ENDED =
      new ContainerState.Terminated(1, "Error", "unit foo.service not found", NOW);

  @ParameterizedTest(name = "{0}")
  @MethodSource("restartLimits")
  void restartLimit(String title, JobFacts job, RestartVerdict expected) {
    assertEquals(expected, RestartVerdict.of(job));
  }

  static Stream<Arguments> restartLimits() {
    RestartVerdict continues = new RestartVerdict.GoesOn();
    return Stream.of(
        arguments("the Job continues after two of three restarts", job(3, 2, BACK_OFF), continues),
        arguments("a running container is not ended at the limit", job(3, 3, RUNNING), continues),
        arguments(
            "a running container is not ended above the limit", job(3, 5, RUNNING), continues),
        arguments(
            "the fourth failed run ends the Job", job(3, 3, BACK_OFF), new RestartVerdict.Spent(3)),
        arguments(
            "a terminated container at the limit ends the Job",
            job(3, 3, ENDED),
            new RestartVerdict.Spent(3)),
        arguments(
            "a terminated container above the limit ends the Job",
            job(3, 4, ENDED),
            new RestartVerdict.Spent(4)),
        arguments("a reboot has no restart limit", job(-1, 99, BACK_OFF), continues),
        arguments(
            "with a limit of 0 the first failed run ends the Job",
            job(0, 0, ENDED),
            new RestartVerdict.Spent(0)),
        arguments(
            "a container that is still initializing has not failed",
            job(3, 3, new ContainerState.Waiting("PodInitializing", "")),
            continues),
        arguments(
            "a Job that was already ended is not ended again",
            with(job(3, 3, BACK_OFF), new JobPhase.Unfinished(), true),
            continues));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("results")
  void result(String title, JobFacts job, String before, String after, boolean failedPermanently) {
    SortedMap<PackageRef, PackageRecord> entries = entries(before);
    var result = InterruptResult.of(job, entries, NOW);
    entries.putAll(result.put());
    entries.keySet().removeAll(result.remove());
    assertEquals(after, format(entries));
    assertEquals(failedPermanently, result.failedPermanently());
  }

  static Stream<Arguments> results() {
    JobFacts failing = job(3, 1, BACK_OFF);
    JobFacts complete = with(job(3, 0, RUNNING), new JobPhase.Complete(NOW), false);
    JobFacts deadline =
        with(job(3, 0, RUNNING), new JobPhase.Failed("DeadlineExceeded", "", NOW), false);
    JobFacts spent =
        with(
            withoutPods(job(3, 0, RUNNING)),
            new JobPhase.Failed("BackoffLimitExceeded", "", NOW),
            true);
    JobFacts lost =
        with(withoutPods(job(3, 0, RUNNING)), new JobPhase.Failed("Other", "", NOW), false);
    return Stream.of(
        arguments(
            "a completed Job completes every covered package and clears interruptPending",
            complete,
            "a interrupt/in_progress pending, b interrupt/skipped pending",
            "a interrupt/complete, b interrupt/complete",
            false),
        arguments(
            "recording the same result again changes nothing",
            complete,
            "a interrupt/complete, b interrupt/complete",
            "a interrupt/complete, b interrupt/complete",
            false),
        arguments(
            "a package that has moved to another stage is unchanged, and the skipped ones complete",
            complete,
            "a apply/in_progress pending, b interrupt/skipped pending",
            "a apply/in_progress pending, b interrupt/complete",
            false),
        arguments(
            "a missing record is not created",
            complete,
            "b config/complete pending",
            "b config/complete pending",
            false),
        arguments(
            "an uninstall interrupt completes every covered package",
            of(complete, Stage.UNINSTALL_INTERRUPT),
            "a uninstall-interrupt/in_progress, b uninstall-interrupt/erroring",
            "a uninstall-interrupt/complete, b uninstall-interrupt/complete",
            false),
        arguments(
            "a failing container makes every covered package erroring",
            failing,
            "a interrupt/in_progress pending, b interrupt/skipped pending",
            "a interrupt/erroring pending, b interrupt/erroring pending",
            false),
        arguments(
            "an exceeded deadline is a permanent failure",
            deadline,
            "a interrupt/in_progress pending, b interrupt/skipped pending",
            "a interrupt/erroring pending, b interrupt/erroring pending",
            true),
        arguments(
            "an exceeded restart limit is a permanent failure of every covered package",
            spent,
            "a interrupt/erroring pending, b interrupt/skipped pending",
            "a interrupt/erroring pending, b interrupt/erroring pending",
            true),
        arguments(
            "a Job that fails for another reason, with no failed container, changes nothing",
            lost,
            "a interrupt/in_progress pending",
            "a interrupt/in_progress pending",
            false),
        arguments(
            "a Job that has been failing for less than two minutes has not failed yet",
            with(job(3, 0, RUNNING), new JobPhase.Failing(NOW.minusSeconds(119)), false),
            "a interrupt/in_progress pending",
            "a interrupt/in_progress pending",
            false),
        arguments(
            "a Job that has been failing for two minutes counts as failed",
            with(job(3, 0, RUNNING), new JobPhase.Failing(NOW.minusSeconds(120)), false),
            "a interrupt/in_progress pending",
            "a interrupt/erroring pending",
            true));
  }

  private static JobFacts job(int allowance, int restarts, ContainerState state) {
    return JobFacts.builder(new JobKey("nw", A, Stage.INTERRUPT, "n1"), "job", "job-uid", NOW)
        .template(
            JobTemplate.of(
                aPackage("a", "1.0.0").build(),
                Stage.INTERRUPT,
                "example/agent:7",
                new TreeSet<>()))
        .ownerUid("uid-nw")
        .covers(new TreeSet<>(List.of(A, B)))
        .restartAllowance(allowance)
        .attempts(
            List.of(
                new Attempt(
                    "pod",
                    "pod-uid",
                    NOW,
                    Attempt.Phase.PENDING,
                    false,
                    false,
                    "",
                    "",
                    List.of(
                        new Attempt.Container("interrupt", "example/agent:7", restarts, state)))))
        .build();
  }

  private static JobFacts withoutPods(JobFacts job) {
    return job.withAttempts(List.of());
  }

  private static JobFacts of(JobFacts job, Stage stage) {
    return job.toBuilder().key(new JobKey("nw", A, stage, "n1")).build();
  }

  private static JobFacts with(JobFacts job, JobPhase phase, boolean limitExceeded) {
    return job.toBuilder().phase(phase).restartLimitExceeded(limitExceeded).build();
  }

  /// Parses records such as `a interrupt/in_progress pending, b config/complete`. The word
  /// `pending` sets `interruptPending`.
  private static SortedMap<PackageRef, PackageRecord> entries(String text) {
    SortedMap<PackageRef, PackageRecord> entries = new TreeMap<>();
    for (String item : text.split(", ", -1)) {
      String[] words = item.split(" ", -1);
      String[] stageAndState = words[1].split("/", -1);
      PackageRecord record =
          PackageRecord.starting(
                  aPackage(words[0], "1.0.0").build(),
                  Stage.of(stageAndState[0]).orElseThrow(),
                  words.length > 2)
              .with(StageState.of(stageAndState[1]).orElseThrow(), 0);
      entries.put(record.ref(), record);
    }
    return entries;
  }

  private static String format(SortedMap<PackageRef, PackageRecord> entries) {
    return String.join(
        ", ",
        entries.values().stream()
            .map(
                record ->
                    record.ref().name()
                        + " "
                        + record.stage().word()
                        + "/"
                        + record.state().word()
                        + (record.interruptPending() ? " pending" : ""))
            .toList());
  }
}
