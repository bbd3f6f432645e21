package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.drain.PodBuilder;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PodRejection;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.WaitSummary;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The decision, the condition and the event all report the same, current reason for a wait.
class WaitReasonsTest {
  private final TestFleet fleet = new TestFleet().nodes("n1");

  private static Fixtures.NodeWrightBuilder reboot() {
    return aNodeWright("nw").with(aPackage("a", "1.0.0").interrupt(Interrupt.Type.REBOOT));
  }

  private void assertReported(Reason reason, String cause) {
    fleet.settleUntil(() -> HeldNodes.of(fleet.published("nw")).find(reason).isPresent());
    assertEquals(
        1,
        fleet.events("NodesHeld").stream().filter(note -> note.contains(cause)).count(),
        fleet.events("NodesHeld")::toString);
    Verdict stored = HeldNodes.of(fleet.settle().published("nw")).find(reason).orElseThrow();
    assertTrue(
        fleet.last().verdicts().stream()
            .anyMatch(
                wait ->
                    wait.reason() == reason
                        && wait.message().equals(stored.message())
                        && wait.remedy().equals(stored.remedy())));
  }

  private Condition held() {
    return fleet.condition("nw", "NodesHeld").orElseThrow();
  }

  private Attempt pod(Attempt.Phase phase, String reason, String message) {
    return new Attempt("pod", "uid", fleet.now(), phase, false, false, reason, message, List.of());
  }

  @Test
  void aStoppedRolloutIsNamedAndItsFailureComesFirst() {
    Strategy canary = new Strategy.Fixed(1, new Strategy.Thresholds(100, 1, 100));
    fleet
        .nodes("n2", "n3")
        .policy(
            new PolicyView(
                "p",
                new CompartmentSpec(
                    CompartmentSpec.DEFAULT, LabelSelector.EVERYTHING, new Budget.Count(1), canary),
                List.of(),
                true));
    fleet
        .nodeWright(reboot().policy("p"))
        .settle()
        .failAttempt("n1", "a")
        .failJob("n1", "a", "BackoffLimitExceeded");
    assertReported(Reason.ROLLOUT_STOPPED, "deployment-policy reset nw");
    assertEquals(held().message(), fleet.condition("nw", "Stalled").orElseThrow().message());
    assertEquals("ROLLOUT_STOPPED", fleet.waitReason("n3", ""));
    fleet.edit("nw", reboot().policy("p").paused()).settle();
    assertEquals("StageFailed", held().reason());
  }

  @Test
  void aPodIsRunningOnlyOnceAContainerIs() {
    fleet.nodeWright(reboot()).settle().waiting("n1", "a", "ContainerCreating").settle();
    assertEquals("POD_PENDING", fleet.waitReason("n1", "a"));
    assertEquals(Optional.empty(), fleet.condition("nw", "NodesHeld"));
    fleet.updateJob("n1", "a", WaitReasonsTest::running).settle();
    assertEquals("RUNNING", fleet.waitReason("n1", "a"));
  }

  @Test
  void aRejectedPodIsReportedUntilOneExists() {
    fleet.nodeWright(reboot()).settle();
    PodRejection quota = new PodRejection(fleet.now(), "exceeded quota:\npods");
    fleet.updateJob("n1", "a", job -> job.toBuilder().notes(quota.addTo(job.notes())).build());
    assertReported(Reason.POD_REJECTED, "exceeded quota: pods");
    fleet.wait(Duration.ofMinutes(2)).reconcile("nw");
    assertTrue(
        fleet.lastActions().stream()
            .anyMatch(
                action -> action instanceof Action.NoteOnJob note && note.wantsPodRejection()));
    fleet.waiting("n1", "a", "ContainerCreating").settle();
    assertEquals(Optional.empty(), fleet.condition("nw", "NodesHeld"));
  }

  @Test
  void aFullNodeIsReportedWithTheKubeletsMessage() {
    Attempt rejected = pod(Attempt.Phase.FAILED, "OutOfcpu", "requested: 500, used: 4000");
    fleet
        .nodeWright(reboot())
        .settle()
        .updateJob("n1", "a", job -> job.withAttempts(List.of(rejected)));
    assertReported(Reason.POD_REJECTED, "OutOfcpu: requested: 500");
  }

  @Test
  void aRejectedJobIsReportedWithTheApiServersMessage() {
    fleet
        .nodeWright(reboot())
        .refuse(
            new JobKey("nw", new PackageRef("a", "1.0.0"), Stage.APPLY, "n1"),
            Refusal.Kind.REJECTED,
            "exceeded quota");
    assertReported(Reason.REFUSED, "exceeded quota");
  }

  @Test
  void aPodWhoseJobIsNotCachedRaisesNoWarning() {
    fleet
        .nodeWright(reboot())
        .settle()
        .updateJob(
            "n1",
            "a",
            job -> JobFacts.lost(job.key(), job.uid(), pod(Attempt.Phase.PENDING, "", "")));
    fleet.settle();
    assertEquals(List.of(), HeldNodes.of(fleet.published("nw")).waits());
  }

  @Test
  void aLeftoverPodIsReportedDuringRolloutAndDeletion() {
    fleet
        .nodeWright(reboot())
        .settle()
        .updateJob(
            "n1", "a", job -> JobFacts.lost(job.key(), "", pod(Attempt.Phase.RUNNING, "", "")));
    assertReported(Reason.LEFTOVER_POD, "delete Pod pod");
    fleet.delete("nw").reconcile("nw");
    assertEquals("LeftoverPod", fleet.condition("nw", "DeletionBlocked").orElseThrow().reason());
    assertEquals(1, fleet.events("Finalize").size());
    assertEquals(List.of(), fleet.settle().deletionsEnd().settle().cordoned());
  }

  @Test
  void aPodIsStuckAMinuteAfterItsGracePeriod() {
    fleet.pods().add(PodBuilder.aPod("web").deletedAt(Fixtures.START, "example.com/hold"));
    assertEquals("DRAINING", fleet.nodeWright(reboot()).settle().waitReason("n1", "a"));
    fleet.wait(Duration.ofMinutes(1));
    assertReported(Reason.POD_STUCK_TERMINATING, "example.com/hold");
  }

  @Test
  void aTimedOutDrainStopsBlamingADeletedBudget() {
    fleet.pods().add(PodBuilder.aPod("web")).guardedBy("web", "needs 1 healthy");
    fleet
        .nodeWright(
            reboot()
                .draining(
                    new DrainSettings(
                        false, true, true, true, Duration.ofSeconds(10), Duration.ZERO)))
        .settle()
        .wait(Duration.ofSeconds(10));
    assertReported(Reason.DRAIN_TIMED_OUT, "needs 1 healthy");
    fleet.pods().unguarded("web");
    fleet.wait(Duration.ofSeconds(30)).settle();
    assertEquals(List.of("evict web 0s", "check web", "check web"), fleet.pods().calls());
    assertTrue(
        fleet.published("nw").conditions().stream()
            .noneMatch(each -> each.message().contains("healthy")));
  }

  @Test
  void theConditionIsStableWhileEvictionsAreRetried() {
    fleet.pods().add(PodBuilder.aPod("web")).guardedBy("web", "needs 1 healthy");
    fleet.nodeWright(reboot());
    assertReported(Reason.DRAIN_BLOCKED, "needs 1 healthy");
    assertEquals(List.of(), fleet.wait(Duration.ofMinutes(1)).reconcile("nw").own());
    assertEquals(List.of(), fleet.busy("n1", "nw").reconcile("nw").own());
  }

  @Test
  void aHoldMentionsTheCordonAndKeepsItsStartTime() {
    fleet.nodeWright(reboot()).settleUntilCordoned().edit("nw", reboot().disabled());
    assertReported(Reason.DISABLED, "stays cordoned");
    Condition before = held();
    fleet.wait(Duration.ofHours(1)).settle();
    assertEquals(before, held());
  }

  @Test
  void aStartTimeSurvivesAChangeToTheMessage() {
    fleet.nodes("n2").nodeWright(reboot().paused()).settle();
    List<WaitSummary> before = fleet.published("nw").waits();
    PublishedStatus reworded = fleet.published("nw").withConditions(List.of());

    assertEquals(2, before.getFirst().nodeCount());
    assertEquals(
        before,
        HeldNodes.of(reworded).summarize(fleet.last().verdicts(), fleet.now().plusSeconds(600)));
  }

  @Test
  void aStoredCauseIsOneBoundedLine() {
    Verdict wait =
        new Verdict(
            "n1", "", Reason.REFUSED, "denied:\n" + "x".repeat(5_000), new Since.Unknown(), "");

    String cause =
        new HeldNodes(List.of()).summarize(List.of(wait), fleet.now()).getFirst().first().message();

    assertEquals("denied: " + "x".repeat(792) + " [truncated]", cause);
  }

  @Test
  void everyReportedReasonFitsTheCrdsLimit() {
    assertTrue(
        Stream.of(Reason.values())
                .filter(each -> each.severity().compareTo(Verdict.Severity.HELD) >= 0)
                .count()
            <= 64);
  }

  @Test
  void aPendingPodOnANotReadyNodeIsReportedAfterAMinute() {
    fleet
        .nodeWright(reboot())
        .settle()
        .ready("n1", false)
        .updateJob("n1", "a", job -> job.withAttempts(List.of(pod(Attempt.Phase.PENDING, "", ""))))
        .settle();
    assertEquals("POD_PENDING", fleet.waitReason("n1", "a"));

    fleet.wait(Duration.ofMinutes(1));
    assertReported(
        Reason.NODE_NOT_READY, "the node is NotReady, and stage apply is waiting for its pod");

    assertEquals(Optional.empty(), fleet.ready("n1", true).settle().condition("nw", "NodesHeld"));
  }

  @Test
  void aRunningStageIsReportedOnlyOnceItsNodeIsUnreachable() {
    fleet.nodeWright(reboot()).settle().updateJob("n1", "a", WaitReasonsTest::running);
    fleet.ready("n1", false).wait(Duration.ofMinutes(5)).settle();
    assertEquals("RUNNING", fleet.waitReason("n1", "a"));

    fleet.taint("n1", new Taint("node.kubernetes.io/unreachable", "", "NoExecute")).settle();
    assertEquals("NODE_NOT_READY", fleet.waitReason("n1", "a"));
  }

  @Test
  void anOutageDuringALongStageIsTimedFromItsOwnStart() {
    fleet.nodeWright(reboot()).settle().updateJob("n1", "a", WaitReasonsTest::running);
    Since down =
        new Since.At(fleet.wait(Duration.ofMinutes(5)).now().truncatedTo(ChronoUnit.SECONDS));
    fleet
        .ready("n1", false)
        .taint("n1", new Taint("node.kubernetes.io/unreachable", "", "NoExecute"));

    assertEquals("RUNNING", fleet.wait(Duration.ofSeconds(30)).settle().waitReason("n1", "a"));

    assertEquals(
        "NODE_NOT_READY", fleet.wait(Duration.ofSeconds(30)).settle().waitReason("n1", "a"));
    assertEquals(down, fleet.published("nw").waits().getFirst().first().since());
  }

  @Test
  void aRebootMayTakeItsNodeDown() {
    fleet.nodeWright(reboot()).settle().complete("n1", "a").settle().complete("n1", "a").settle();
    fleet
        .waiting("n1", "a", "ContainerCreating")
        .ready("n1", false)
        .wait(Duration.ofMinutes(5))
        .settle();
    assertEquals("POD_PENDING", fleet.waitReason("n1", "a"));
  }

  @Test
  void aHeldConfigEditHasTheRemedyOfWhatHoldsIt() {
    Fixtures.PackageBuilder app = aPackage("a", "1.0.0").uninstall(true, false);
    fleet.nodeWright(aNodeWright("nw").with(app.config("k", "1"))).runToCompletion();

    fleet.edit("nw", aNodeWright("nw").with(app.config("k", "2")).paused()).settle();
    assertEquals(List.of("kubectl nodewright resume nw"), configRemedies());

    fleet.delete("nw").settle();
    assertEquals(List.of(""), configRemedies());
  }

  private List<String> configRemedies() {
    return fleet.last().verdicts().stream()
        .filter(wait -> wait.reason() == Reason.CONFIG_CHANGE_HELD && !wait.packageName().isEmpty())
        .map(Verdict::remedy)
        .distinct()
        .toList();
  }

  private static JobFacts running(JobFacts job) {
    var step = new Attempt.Container("a-apply", "agent", 0, new Attempt.ContainerState.Running());
    return job.withAttempts(
        List.of(
            new Attempt(
                "pod",
                "uid",
                job.created(),
                Attempt.Phase.PENDING,
                false,
                false,
                "",
                "",
                List.of(step))));
  }
}
