package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.EventType;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.Resources;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.status.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Jobs that end without a result: on full nodes, and beside controllers that delete them.
class JobBackOffTest extends InspectionFixture {
  private static Fixtures.PackageBuilder live() {
    return aPackage("app", "1.0.0");
  }

  /// Lets time pass, and gives each Job on the node to `fate`.
  private void during(Duration time, String node, Consumer<JobFacts> fate) {
    Instant end = fleet.now().plus(time);
    while (fleet.now().isBefore(end)) {
      fleet.settle().jobs().stream()
          .filter(job -> job.unfinished() && job.key().node().equals(node))
          .forEach(fate);
      fleet.settle().wait(Duration.ofSeconds(10));
    }
    fleet.settle();
  }

  private void reject(JobFacts job, String reason) {
    fleet
        .attempt(job.key().node(), "app", -1, reason, false, false)
        .failJob(job.key().node(), "app", "BackoffLimitExceeded");
  }

  private void fullFor(Duration time, String node) {
    during(
        time,
        node,
        job -> {
          if (!fleet.view(node).unschedulable()) {
            reject(job, "OutOfpods");
          }
        });
  }

  @Test
  void aRejectionThatCannotBeRetriedBecomesOverdue() {
    reject(fleet.nodeWright(spec(live())).settle().jobs().getFirst(), "UnexpectedAdmissionError");

    for (int minute = 0; minute < 12; minute++) {
      fleet.killAfter(0).reconcile("nw");
      fleet.wait(Duration.ofMinutes(1));
    }

    assertEquals(
        List.of(Verdict.Reason.OVERDUE),
        fleet.killAfter(0).reconcile("nw").status().waits().stream()
            .map(wait -> wait.first().reason())
            .toList());
  }

  @Test
  void aDeletedJobBacksOffAndStallsAcrossRestarts() {
    Instant start = fleet.nodeWright(spec(app("1.0.0"))).now();

    during(
        Duration.ofMinutes(11),
        "n1",
        job -> fleet.deleteJob(job.name()).restartOperator().loseStatus("nw"));

    assertTrue(ran("n1").size() < 12, ran("n1")::toString);
    assertSays("Stalled", "JobBackOff on n1 (package app) since " + start);
    runFor(Duration.ofMinutes(6));
    assertComplete();
    assertEquals(Map.of(), fleet.view("n1").record("nw").rollout().value().retries());
  }

  @Test
  void aRejectedPodKeepsTheStartOfItsWait() {
    Instant start = fleet.nodeWright(spec(app("1.0.0"))).now();

    during(Duration.ofMinutes(11), "n1", job -> reject(job, "Evicted"));

    assertSays("Stalled", "PodRejected on n1 (package app) since " + start);
  }

  @Test
  void aDeletedInspectionBacksOff() {
    fleet.nodeWright(spec(app("1.0.0").whenRequired()));

    during(Duration.ofMinutes(11), "n1", job -> fleet.deleteJob(job.name()));

    assertTrue(inspected(Inspection.NEEDS_INTERRUPT).size() < 12);
    assertSays("Stalled", "inspection needs-interrupt");
    assertEquals(List.of(), cordons());
  }

  @Test
  void anEditEndsTheBackOff() {
    fleet.nodeWright(spec(live()));
    during(Duration.ofMinutes(4), "n1", job -> fleet.deleteJob(job.name()));
    assertEquals("none", fleet.running("n1", "app"));

    assertEquals("apply", edit(spec(live().env("A", "b"))).running("n1", "app"));
  }

  private Resources requested() {
    return fleet.settle().built("n1", "app", Stage.APPLY).orElseThrow().spec().resources();
  }

  @Test
  void aStageRequestsNothingOnlyAfterItFoundNoRoom() {
    fleet.nodeWright(spec(live()));
    assertEquals(new Resources.Unset(), requested());

    fleet.attempt("n1", "app", -1, "OutOfcpu", false, false);

    assertEquals(new Resources.Unreserved(), requested());
    assertEquals("apply", fleet.running("n1", "app"));
  }

  @Test
  void aLimitRangeThatForbidsZeroRequestsHoldsOnlyAFullNode() {
    fleet.nodeWright(spec(live())).settle().attempt("n1", "app", -1, "OutOfcpu", false, false);
    assertEquals(new Resources.Unreserved(), requested());

    fleet.wait(Duration.ofMinutes(2)).settle().wait(Duration.ofSeconds(10));

    assertEquals(new Resources.Unset(), requested());
  }

  @Test
  void aPauseDoesNotCountAsTimeWithoutRoom() {
    fleet.hosts().answer("n1", "live", "live");
    fleet.nodeWright(spec(app("1.0.0").whenRequired())).settle();
    reject(fleet.job("n1", "app").orElseThrow(), "OutOfpods");
    fleet.settle().edit("nw", spec(app("1.0.0").whenRequired()).paused()).settle();
    fleet.wait(Duration.ofMinutes(5)).edit("nw", spec(app("1.0.0").whenRequired()));

    fullFor(Duration.ofSeconds(10), "n1");

    assertEquals(List.of(), cordons());
  }

  @Test
  void aFullNodeIsDrainedButNotRebooted() {
    fleet.hosts().answer("n1", "live", "live");
    fleet.nodeWright(spec(app("1.0.0").whenRequired()));

    fullFor(Duration.ofMinutes(3), "n1");

    assertEquals(List.of("n1"), fleet.cordoned());
    assertEquals(1, events(EventType.NODE_FULL).size());
    fleet.runToCompletion();
    assertEquals(List.of("apply app:1.0.0", "config app:1.0.0"), ran("n1"));
    assertComplete();
  }

  @Test
  void aHostThatHasAnsweredLiveIsNotDrainedForRoom() {
    fleet.hosts().answer("n1", "live", "live");
    fleet.nodeWright(spec(app("1.0.0").whenRequired())).settle().complete("n1", "app");

    fullFor(Duration.ofMinutes(11), "n1");

    assertEquals(List.of(), cordons());
    assertSays("Stalled", "move a pod off the node");
  }

  @Test
  void aBrieflyFullNodeIsNotDrained() {
    fleet.hosts().answer("n1", "live", "live");
    fleet.nodeWright(spec(app("1.0.0").whenRequired()));

    fullFor(Duration.ofSeconds(50), "n1");
    runFor(Duration.ofMinutes(2));

    assertFalse(cordons().contains("n1"));
    assertComplete();
  }

  @Test
  void aFullNodeWaitsForItsWindowAndThenTriesAgainWithoutADrain() {
    NODES.forEach(node -> fleet.hosts().answer(node, "live", "live"));
    closeWindowFor(Duration.ofHours(2));
    fleet.nodeWright(spec(app("1.0.0").whenRequired()));

    fullFor(Duration.ofMinutes(3), "n1");
    assertSays("NodesHeld", "MaintenanceWindow on n1");
    runFor(Duration.ofHours(2));

    assertEquals(List.of(), cordons());
    assertComplete();
  }

  @Test
  void aFullNodeIsNotDrainedForItsPreflight() {
    fleet.nodeWright(spec(app("1.0.0")).preflight());

    fullFor(Duration.ofMinutes(3), "n1");
    fleet.runNodeToCompletion("n2");

    assertEquals(List.of("n2"), cordons());
    assertSays("NodesHeld", "OutOfpods");
  }

  @Test
  void aBrokenPackageDrainsOnlyOneFullNode() {
    fleet.nodeWright(spec(app("1.0.0").whenRequired()));
    fullFor(Duration.ofMinutes(3), "n1");

    fleet.waiting("n1", "app", "ImagePullBackOff").settle();
    fullFor(Duration.ofMinutes(3), "n2");

    assertEquals(List.of("n1"), cordons());
    assertEquals(List.of(), fleet.cordoned());
  }

  @Test
  void withAPreflightTheOtherNodesContinue() {
    fleet.nodeWright(spec(live()).preflight()).runNodeToCompletion("n1");

    fullFor(Duration.ofMinutes(3), "n2");
    fleet.runNodeToCompletion("n3");

    assertEquals(List.of("n1", "n3"), reached());
    runFor(Duration.ofMinutes(6));
    assertComplete();
  }

  @Test
  void aJobThatMayHaveAnotherPodByNowIsKept() {
    String job = fleet.nodeWright(spec(live())).settle().job("n1", "app").orElseThrow().uid();

    fleet.attempt("n1", "app", -1, "OutOfcpu", false, false).wait(Duration.ofSeconds(10)).settle();

    assertEquals(job, fleet.job("n1", "app").orElseThrow().uid());
  }

  @Test
  void aLackOfRoomDoesNotHideALaterDenial() {
    fleet.nodeWright(spec(live())).settle().attempt("n1", "app", -1, "OutOfcpu", false, false);

    during(Duration.ofMinutes(5), "n1", _ -> {});

    assertSays("NodesHeld", "has no pod: see the events of Job");
  }

  @Test
  void aHalfChangedNodeKeepsItsBatch() {
    fleet.nodeWright(spec(live())).runNodeToCompletion("n1").settle().complete("n2", "app");

    fullFor(Duration.ofMinutes(11), "n2");

    assertEquals(List.of("n1", "n2"), reached());
    assertSays("Stalled", "PodRejected on n2");
  }

  @Test
  void noNodeOvertakesTheFirst() {
    fleet.nodeWright(spec(live()));

    fullFor(Duration.ofMinutes(11), "n1");

    assertEquals(List.of("n1"), reached());
    assertSays("Stalled", "move a pod off the node");
  }

  @Test
  void anEditIsTriedOnAFullNodeBeforeItsWindow() {
    closeWindowFor(DAY);
    fleet.nodeWright(spec(app("1.0.0").whenRequired()));
    fullFor(Duration.ofMinutes(3), "n1");
    NODES.forEach(node -> fleet.hosts().answer(node, "live", "live"));

    edit(spec(app("1.0.1").whenRequired())).runToCompletion();

    assertComplete();
  }

  @Test
  void aRejectedJobDoesNotLetADrainPassAClosedWindow() {
    closeWindowFor(DAY);
    fleet.hosts().answer("n1", "live", "live");
    fleet.cordon("n1", true).pods().add(aPod("web"));
    fleet
        .nodeWright(
            spec(app("1.0.0").whenRequired())
                .with(aPackage("other", "1.0.0").interrupt(Interrupt.Type.REBOOT).whenRequired()))
        .settle()
        .complete("n1", "app")
        .settle();

    during(
        Duration.ofMinutes(2),
        "n1",
        job -> fleet.attempt("n1", job.key().ref().name(), -1, "OutOfpods", false, false));

    assertEquals(1, events(EventType.NODE_FULL).size());
    assertEquals(List.of(), fleet.pods().calls());
  }

  @Test
  void retriesByHandAreNoStall() {
    fleet.nodeWright(spec(app("1.0.0"))).settle();

    for (int i = 0; i < 5; i++) {
      fail("n1").wait(Duration.ofMinutes(15)).deleteJob(fleet.jobNames().getFirst()).settle();
    }

    assertEquals("apply", fleet.running("n1", "app"));
    assertEquals("", message("Stalled"));
  }

  @Test
  void aFailureWhoseJobKeepsDisappearingIsRolledBack() {
    install(spec(live()));
    edit(spec(aPackage("app", "2.0.0")).onFailure(RolloutSettings.OnFailure.ROLLBACK));

    during(
        Duration.ofMinutes(1),
        "n1",
        job -> {
          if (job.key().ref().version().equals("2.0.0")) {
            fleet.failAttempt("n1", "app").settle().deleteJob(job.name());
          }
        });

    assertSays("RolledBack", "keeps failing on node n1");
  }

  @Test
  void anInjectedInitContainerIsNamed() {
    Attempt pod =
        new Attempt(
            "p",
            "p",
            fleet.now(),
            Attempt.Phase.PENDING,
            false,
            false,
            "",
            "",
            List.of(
                new Attempt.Container("vault", "vault", 0, new Attempt.ContainerState.Running())));

    fleet
        .nodeWright(spec(live()))
        .settle()
        .updateJob("n1", "app", job -> job.withAttempts(List.of(pod)))
        .settle();

    assertEquals(
        "stage apply is waiting for the injected container vault", fleet.waitMessage("n1", "app"));
  }

  @Test
  void theLastErrorOutlivesItsPod() {
    fleet.nodeWright(spec(live())).settle().failAttempt("n1", "app").settle();

    fleet.loseAttempts("n1", "app").settle().failJob("n1", "app", "BackoffLimitExceeded").settle();
    assertContains(fleet.waitMessage("n1", "app"), "last error: container app-apply: exit code 1");

    fleet.restartOperator().settle();
    assertContains(fleet.waitMessage("n1", "app"), "its pod was deleted");
  }

  @Test
  void aTtlFromAWebhookIsPostponedUntilThatWriteSucceeds() {
    fleet.nodeWright(spec(live())).settle();
    UnaryOperator<JobFacts> mutated =
        job -> job.toBuilder().hasTtl(true).notes(new TreeSet<>()).build();

    for (int lostWrites = 0; lostWrites < 2; lostWrites++) {
      fleet.updateJob("n1", "app", mutated).settle();
      assertEquals(Set.of("TTLPostponed"), fleet.job("n1", "app").orElseThrow().notes());
      fleet.wait(Duration.ofSeconds(30));
    }
  }
}
