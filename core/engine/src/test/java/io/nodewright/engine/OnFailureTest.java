package io.nodewright.engine;

import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.EventType;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.AutomaticRollback;
import io.nodewright.engine.revision.RolloutSettings.OnFailure;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OnFailureTest extends RevisionFixture {
  private static Fixtures.NodeWrightBuilder rollingBack(Fixtures.PackageBuilder app) {
    return spec(app).onFailure(OnFailure.ROLLBACK);
  }

  private static Fixtures.NodeWrightBuilder stopping(String version) {
    return spec(app(version)).budget(new Budget.Count(2)).onFailure(OnFailure.STOP);
  }

  private void rollBack() {
    install(rollingBack(app("1.0.0")));
    edit(rollingBack(app("2.0.0"))).runNodeToCompletion("n1");
    fail("n2").runToCompletion();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeletedNodeAndAFailedBatchAddUpToTheThreshold(boolean deletedFirst) {
    upgradeUnderPolicy(2, 100);
    if (deletedFirst) {
      fleet.deleteNode("n1").settle();
      fail("n2");
    } else {
      fail("n1").deleteNode("n2");
    }
    fleet.runToCompletion();

    assertEquals(List.of(), ran("n3"));
    assertFalse(message("RolledBack").isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 0", "false, 60", "true, 60"})
  void failuresAddUpAfterTheStatusIsLost(boolean deletedFirst, int secondsApart) {
    fleet.policy(policy(2, 100));
    install(spec(live("old")).budget(new Budget.Unset()).policy("policy"));
    edit(spec(live("new")).onFailure(OnFailure.STOP).budget(new Budget.Unset()).policy("policy"));
    fleet.wait(Duration.ofSeconds(secondsApart));
    if (deletedFirst) {
      fleet.deleteNode("n1").settle();
      fail("n2");
    } else {
      fail("n1").deleteNode("n2");
    }

    fleet.settle().loseStatus("nw").runToCompletion();

    assertEquals(List.of(), ran("n3"));
    assertSays("RolloutStopped", "the rollout stopped");
  }

  @Test
  void aNodeThatFailsAndIsThenDeletedCountsOnce() {
    upgradeUnderPolicy(2, 100);

    fail("n1").deleteNode("n1").runToCompletion();

    assertEquals("", message("RolledBack"));
    assertEquals(List.of("n2", "n3", "n4"), reached());
  }

  @Test
  void stopAdmitsNoFurtherNodeUntilTheFailedOneCompletes() {
    install(stopping("1.0.0"));
    edit(stopping("2.0.0"));
    fail("n1").runNodeToCompletion("n2");
    assertEquals(List.of("n2"), reached());
    assertTrue(
        message("RolloutStopped").contains("stage upgrade of app:2.0.0 failed on node n1"),
        message("RolloutStopped"));
    assertFalse(message("Stalled").isEmpty());

    fleet.deleteJob("nw-app-2.0.0-upgrade-n1").loseStatus("nw").settle();
    assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
  }

  @Test
  void stopAlsoHoldsBatchMembersThatWaitForAMaintenanceSlot() {
    Function<String, Fixtures.NodeWrightBuilder> unlimited =
        version -> stopping(version).budget(new Budget.Unset());
    install(unlimited.apply("1.0.0"));
    fleet.maintenance(aPolicy("p").maxUnavailable(2).build());
    edit(unlimited.apply("2.0.0"));
    fail("n1").runNodeToCompletion("n2").deleteJob("nw-app-2.0.0-upgrade-n1").settle();
    assertEquals(List.of("n1"), fleet.cordoned());
  }

  @Test
  void aConfigEditThatFixesTheFailureIsNeverReportedAsStopped() {
    Function<String, Fixtures.NodeWrightBuilder> config =
        value -> spec(app("1.0.0").config("a", value)).onFailure(OnFailure.STOP);
    install(config.apply("good"));
    edit(config.apply("bad"));
    fail("n1");
    assertFalse(message("RolloutStopped").isEmpty());

    fleet.edit("nw", config.apply("fixed")).reconcile("nw");
    assertEquals("", message("RolloutStopped"));
    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
  }

  @Test
  void ignoringTheFailedNodeResumesTheRollout() {
    install(stopping("1.0.0"));
    edit(stopping("2.0.0"));
    assertEquals(
        "3/4", fail("n1").ignore("n1", true).runToCompletion().published("nw").completeNodes());
  }

  @Test
  void rollbackReturnsTheTouchedNodesAndLeavesTheSpecAlone() {
    rollBack();
    assertEquals(List.of("n2", "n1"), reached());
    assertEquals("post-interrupt/complete", fleet.at("n1", "nw", "app|1.0.0"));
    assertEquals(List.of(), fleet.cordoned());
    assertTrue(
        message("RolledBack")
            .startsWith(
                "revision 2 was rolled back to revision 1 because stage upgrade of app:2.0.0 failed on node n2"),
        message("RolledBack"));
    assertEquals(
        "RolledBack",
        fleet.condition("nw", "Ready").filter(each -> !each.holds()).orElseThrow().reason());
    assertEquals(List.of("1 Complete", "2 RolledBack"), revisions());
    assertEquals(1, events(EventType.ROLLED_BACK).size());
  }

  @Test
  void onlyAChangeToThePackagesEndsTheRollback() {
    rollBack();
    fleet.allActions().clear();
    fleet.loseStatus("nw").wait(Duration.ofDays(2));
    edit(rollingBack(app("2.0.0")).budget(new Budget.Count(4)));
    assertEquals(List.of(), reached());
    assertFalse(message("RolledBack").isEmpty());

    edit(rollingBack(app("2.0.1"))).runToCompletion();
    assertEquals(Status.COMPLETE, fleet.published("nw").status());
    assertEquals(AutomaticRollback.NONE, fleet.nodeWright("nw").annotations().automatic());
  }

  @Test
  void revertingTheSpecMakesItReadyWithoutWork() {
    rollBack();
    fleet.allActions().clear();
    assertEquals(Status.COMPLETE, edit(rollingBack(app("1.0.0"))).published("nw").status());
    assertEquals(List.of(), reached());
    assertEquals("upgrade", edit(rollingBack(app("2.0.0"))).running("n1", "app"));
  }

  @Test
  void aRollbackThatFailsStopsInsteadOfGoingFurtherBack() {
    install(rollingBack(app("0.9.0")));
    edit(rollingBack(app("1.0.0"))).runToCompletion();
    edit(rollingBack(app("2.0.0")).budget(new Budget.Count(1))).runNodeToCompletion("n1");
    fail("n2").complete("n2", "app").settle();
    fail("n2");
    assertEquals(2, fleet.published("nw").rollout().revision());
    assertEquals(List.of(), reached());
    assertFalse(message("RolloutStopped").isEmpty());
  }

  @Test
  void withoutAnEarlierRevisionItStops() {
    fleet.nodeWright(rollingBack(app("1.0.0")).budget(new Budget.Count(2))).settle();
    fail("n1").runToCompletion();
    assertEquals(List.of("n2"), reached());
    assertEquals("", message("RolledBack"));
    assertFalse(message("RolloutStopped").isEmpty());
  }

  @Test
  void aBrokenNodeThatJoinsLaterNeitherRollsBackNorHoldsOtherNewNodes() {
    install(rollingBack(app("1.0.0")));
    edit(rollingBack(app("2.0.0")).budget(new Budget.Count(2)))
        .runToCompletion()
        .nodes("n5")
        .settle();
    fail("n5").nodes("n6").runToCompletion();
    assertEquals(List.of("n6"), reached());
    assertEquals("", message("RolledBack"));
  }

  @Test
  void oneIgnoredNodeDoesNotKeepARevisionFromBeingTheTarget() {
    install(rollingBack(app("0.9.0")));
    fleet.ignore("n4", true);
    edit(rollingBack(app("1.0.0"))).runToCompletion();
    edit(rollingBack(app("2.0.0")));
    assertEquals("app:1.0.0", fail("n1").published("nw").packageList());
  }

  @Test
  void ifTheTargetIsLostNothingRuns() {
    rollBack();
    fleet.revisions().clear();
    fleet.allActions().clear();
    fleet.settle();
    assertEquals(List.of(), reached());
    assertTrue(message("Stalled").contains("no longer exists"), message("Stalled"));
    assertTrue(
        message("RolledBack").contains("restore its ControllerRevisions"), message("RolledBack"));
  }

  @Test
  void aRollbackInProgressIsNotReportedAsFinished() {
    install(rollingBack(app("1.0.0")));
    edit(rollingBack(app("2.0.0")));

    fail("n1");

    assertTrue(
        message("RolledBack").startsWith("revision 2 is being rolled back to revision 1"),
        message("RolledBack"));
  }

  @Test
  void anImageThatCannotBePulledForTenMinutesIsAFailure() {
    install(rollingBack(app("1.0.0")));
    edit(rollingBack(app("2.0.0")))
        .waiting("n1", "app", "ImagePullBackOff")
        .wait(Duration.ofMinutes(9))
        .settle();
    assertEquals("", message("RolledBack"));
    fleet.wait(Duration.ofMinutes(1)).runToCompletion();
    assertTrue(message("RolledBack").contains("node n1 cannot pull image"), message("RolledBack"));
    assertEquals(List.of(), fleet.cordoned());
  }

  @ParameterizedTest
  @CsvSource({"2, 2", "0, 10"})
  void aFailingHealthCheckRollsAConfigEditBack(int timeoutMinutes, int afterMinutes) {
    Function<String, Fixtures.NodeWrightBuilder> config =
        value -> rollingBack(app("1.0.0").config("a", value).onChange("a", Interrupt.Type.REBOOT));
    install(config.apply("good"));
    fleet.maintenance(aPolicy("p").healthTimeout(Duration.ofMinutes(timeoutMinutes)).build());
    edit(config.apply("bad"))
        .ready("n1", false)
        .runNodeToCompletion("n1")
        .wait(Duration.ofMinutes(afterMinutes).minusSeconds(5))
        .settle();
    assertEquals("", message("RolledBack"));

    fleet.wait(Duration.ofSeconds(10)).settle().ready("n1", true).runToCompletion();
    assertTrue(
        message("RolledBack").contains("node n1 fails a health check"), message("RolledBack"));
    assertEquals(Map.of("a", "good"), fleet.configOfJob("n1", "app", Stage.CONFIG));
    assertEquals(List.of("n1"), reached());
  }

  /// Installs 1.0.0 under a DeploymentPolicy, and edits it to 2.0.0.
  private static PolicyView policy(int failureThreshold, int safetyLimit) {
    Strategy strategy =
        new Strategy.Fixed(1, new Strategy.Thresholds(100, failureThreshold, safetyLimit));
    return new PolicyView(
        "policy",
        new CompartmentSpec(
            CompartmentSpec.DEFAULT, LabelSelector.EVERYTHING, new Budget.Count(1), strategy),
        List.of(),
        false);
  }

  private void upgradeUnderPolicy(int failureThreshold, int safetyLimit) {
    fleet.policy(policy(failureThreshold, safetyLimit));
    Function<String, Fixtures.NodeWrightBuilder> governed =
        version -> rollingBack(app(version)).budget(new Budget.Unset()).policy("policy");
    install(governed.apply("1.0.0"));
    edit(governed.apply("2.0.0"));
  }

  @ParameterizedTest
  @CsvSource({"50, 2, true", "100, 4, true", "50, 3, false"})
  void aBatchThatBeganBelowTheSafetyLimitRollsBack(
      int safetyLimit, int failing, boolean rollsBack) {
    upgradeUnderPolicy(1, safetyLimit);
    IntStream.range(1, failing).forEach(each -> fleet.runNodeToCompletion("n" + each));
    fail("n" + failing).runToCompletion();

    assertEquals(rollsBack, !message("RolledBack").isEmpty());
    assertEquals(rollsBack, fleet.cordoned().isEmpty());
    assertEquals(
        rollsBack ? "" : "FailureTolerated",
        fleet.condition("nw", "RolloutStopped").map(Condition::reason).orElse(""));
  }

  @Test
  void aPolicysThresholdDecidesAndDoesNotStopTheRollback() {
    upgradeUnderPolicy(2, 100);
    assertEquals(List.of("n2"), fail("n1").nodesWithRunningJobs());
    assertEquals("", message("RolledBack"));

    fail("n2").runToCompletion();
    assertFalse(message("RolledBack").isEmpty());
    assertEquals("", message("RolloutStopped"));
    assertEquals(List.of(), fleet.cordoned());
  }

  @Test
  void aPausedNodeWrightRollsBackOnlyOnceItIsResumed() {
    install(rollingBack(app("1.0.0")));
    edit(rollingBack(app("2.0.0"))).edit("nw", rollingBack(app("2.0.0")).paused());
    fail("n1");
    assertEquals("", message("RolledBack"));
    edit(rollingBack(app("2.0.0")));
    assertFalse(message("RolledBack").isEmpty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStoppedRollbackStaysStoppedWhenTheStatusIsLost(boolean failedNodeIsDeleted) {
    upgradeUnderPolicy(1, 100);
    fleet.runNodeToCompletion("n1").runNodeToCompletion("n2");
    String failsAgain = fail("n3").nodesWithRunningJobs().getFirst();
    fail(failsAgain);
    assertEquals(
        "FailureThreshold", fleet.condition("nw", "RolloutStopped").orElseThrow().reason());
    if (failedNodeIsDeleted) {
      fleet.deleteNode(failsAgain).settle();
    }

    fleet.loseStatus("nw").settle();

    assertEquals(
        "FailureThreshold", fleet.condition("nw", "RolloutStopped").orElseThrow().reason());
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void anUndoLiftsTheStopAlthoughTheStatusIsLost(int writesBefore) {
    fleet.policy(policy(1, 100));
    Function<String, Fixtures.NodeWrightBuilder> governed =
        version -> Fixtures.aNodeWright("nw").with(app(version)).policy("policy");
    install(governed.apply("1.0.0"));
    edit(governed.apply("2.0.0")).runNodeToCompletion("n1");
    fail("n2");
    requestUndo(governed.apply("1.0.0")).killAfter(writesBefore).reconcile("nw");

    fleet.killAfter(-1).loseStatus("nw").runToCompletion();

    assertEquals("", message("RolloutStopped"));
    assertEquals("4/4", fleet.published("nw").completeNodes());
  }

  @Test
  void aDeletionEndsTheStopWhileNodesAreBeingReleased() {
    fleet.policy(policy(1, 100));
    fleet
        .nodeWright(
            Fixtures.aNodeWright("nw").with(Fixtures.aPackage("app", "1.0.0")).policy("policy"))
        .settle();
    fail("n1");
    assertFalse(message("RolloutStopped").isEmpty());

    fleet.busy("n3", "nw").delete("nw").settle();

    assertEquals("", message("RolloutStopped"));
    assertEquals("", message("Stalled"));
  }

  @ParameterizedTest
  @ValueSource(ints = {-300, 300})
  void aRollbackDoesNotDependOnTheTimestampOfTheJob(int skew) {
    install(rollingBack(app("1.0.0")));
    edit(rollingBack(app("2.0.0")))
        .updateJob(
            "n1", "app", job -> job.toBuilder().created(job.created().plusSeconds(skew)).build());

    fail("n1").runToCompletion();

    assertSays("RolledBack", "was rolled back");
  }

  @Test
  void aRollbackThatActsAsStopSaysWhy() {
    install(rollingBack(app("1.0.0")));
    edit(rollingBack(app("2.0.0"))).runToCompletion().reset("n1", "nw").settle();

    fail("n1");

    assertSays(
        "RolloutStopped", "there is no rollback, because the revision had already completed");
  }

  @Test
  void aGracefulShutdownIsPartOfTheReboot() {
    fleet
        .nodeWright(rollingBack(app("1.0.0")))
        .settle()
        .complete("n1", "app")
        .settle()
        .complete("n1", "app")
        .settle();
    Attempt rejected =
        new Attempt(
            "pod",
            "uid",
            fleet.now(),
            Attempt.Phase.FAILED,
            false,
            false,
            "NodeShutdown",
            "",
            List.of());

    fleet.updateJob("n1", "app", job -> job.withAttempts(List.of(rejected))).settle();

    assertEquals(
        "interrupt reboot is waiting for the host to return", fleet.waitMessage("n1", "app"));
  }
}
