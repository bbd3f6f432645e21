package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.Refusal;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A MaintenancePolicy's limits still apply after a node has been granted a slot.
class MaintenanceLimitsTest extends MaintenancePolicyFixture {

  private void drainSlowly() {
    fleet.pods().add(aPod("db").on("n1")).guardedBy("db", "needs 1 healthy pod");
  }

  @Test
  void aDrainStopsWhileThePolicyIsUnreadable() {
    drainSlowly();
    start(aPolicy("p")).maintenance(MaintenancePolicyView.unreadable("p", "forbidden"));
    fleet.pods().unguarded("db").calls();
    fleet.wait(MINUTE).settle();
    assertEquals(List.of(), fleet.pods().calls());
  }

  @Test
  void aStartedNodeFinishesAfterTheWindowEvenIfItsRolloutRecordIsLost() {
    start(aPolicy("p").dailyWindowFrom(START))
        .complete("n1", "kernel")
        .settle()
        .complete("n1", "kernel");
    assertEquals("config/complete", fleet.recordResults("nw").at("n1", "nw", "kernel|1.0.0"));
    fleet.remove("n1", "nw", NodeEdit.Key.ROLLOUT).wait(HOUR).settle();
    assertEquals("interrupt", fleet.running("n1", "kernel"));
  }

  @Test
  void aNodeThatIsAlreadyDownStillWaitsForItsDomain() {
    start(aPolicy("p").maxUnavailable(4).oneDomainOf("zone")).cordon("n2", true).settle();
    assertEquals(List.of("n1", "n3"), fleet.nodesWithRunningJobs());
  }

  @Test
  void aRejectedInterruptWaitsForItsBackOff() {
    fleet
        .nodeWright(oneByOne())
        .settle()
        .complete("n1", "kernel")
        .settle()
        .refuse(
            new JobKey("nw", PackageRef.parse("kernel|1.0.0"), Stage.INTERRUPT, "n1"),
            Refusal.Kind.REJECTED,
            "quota exceeded")
        .complete("n1", "kernel")
        .settle();
    assertEquals("none", fleet.running("n1", "kernel"));
    assertEquals("interrupt", fleet.wait(MINUTE).settle().running("n1", "kernel"));
  }

  @Test
  void anInterruptStoresItsIdAndThatTheNodeIsDisrupted() {
    fleet
        .nodeWright(oneByOne())
        .settle()
        .complete("n1", "kernel")
        .settle()
        .remove("n1", "nw", NodeEdit.Key.ROLLOUT)
        .complete("n1", "kernel")
        .settleUntil(() -> fleet.running("n1", "kernel").equals("interrupt"));
    assertEquals(
        fleet.interruptJob("n1", "kernel").orElseThrow().resourceId(),
        fleet.record("n1", "nw", "kernel|1.0.0").pending().interruptId());
    assertTrue(fleet.view("n1").record("nw").rollout().value().disrupting());
  }

  @Test
  void aDrainedNodeThatGetsTheRuntimeRequiredTaintIsNotTakenForANewOne() {
    fleet.pods().add(aPod("web").on("n1"));
    start(aPolicy("p").soak(HOUR), oneByOne().runtimeRequired());
    assertTrue(fleet.view("n1").record("nw").rollout().value().drain().serving());
    assertFalse(fleet.view("n2").record("nw").rollout().value().drain().serving());
    fleet.pods().gone("web");
    fleet.taint("n1", Fixtures.settings().runtimeRequiredTaint()).runToCompletion();
    assertTrue(fleet.view("n1").verifications().containsKey("p"));
    assertComplete("1/4");
  }

  @Test
  void aRebootBehindADependencyWaitsForTheWindow() {
    var spec =
        aNodeWright("nw")
            .budget(new Budget.Count(1))
            .with(aPackage("base", "1.0.0"))
            .with(kernel().dependsOn("base", "1.0.0"));
    start(aPolicy("p").dailyWindowFrom(START.plus(HOUR)), spec).runToCompletion();
    assertCordoned();
    assertHeld("MaintenanceWindow");
  }

  @Test
  void aRunningJobProvesThatWorkHasBegun() {
    start(aPolicy("p").dailyWindowFrom(START))
        .remove("n1", "nw", NodeEdit.Key.ROLLOUT)
        .losePolicyStatus("p")
        .wait(HOUR);
    assertCordoned("n1");
    assertEquals("config", fleet.complete("n1", "kernel").settle().running("n1", "kernel"));
  }

  @ParameterizedTest(name = "paused: {0}")
  @ValueSource(booleans = {false, true})
  void aSlotDoesNotBypassAnEarlierNodeWrightWithWorkOnTheNode(boolean paused) {
    var first = aNodeWright("first").priority(1).with(aPackage("base", "1.0.0"));
    start(aPolicy("p")).nodeWright(first).settle();
    if (paused) {
      fleet
          .complete("n1", "base")
          .settle()
          .complete("n1", "base")
          .settle()
          .edit("first", first.paused());
    }
    assertEquals("none", fleet.complete("n1", "kernel").settle().running("n1", "kernel"));
  }

  @Test
  void aNodeOutsideEveryPolicyDoesNotBypassTheOrder() {
    start(aPolicy("p").selecting("zone", "b"), oneByOne().selecting("zone", "a"))
        .nodeWright(
            aNodeWright("first")
                .priority(1)
                .sequencing(Sequencing.ALL)
                .selecting("zone", "b")
                .with(aPackage("base", "1.0.0")));
    assertEquals("none", fleet.complete("n1", "kernel").settle().running("n1", "kernel"));
  }

  @Test
  void aNodeThatIsNotReadyAfterItsWorkIsNotComplete() {
    start(aPolicy("p").unlimited(), oneByOne()).ready("n1", false).runToCompletion();
    assertComplete("0/4");
  }

  @Test
  void anInvalidPolicyPassesNoNodeAndKeepsItsCordon() {
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne())
        .runToCompletion()
        .maintenance(
            aPolicy("p").invalid("spec.uncordon: bad").build().withStatus(fleet.policyStatus("p")))
        .reboot("n1");
    assertCordoned("n1");
    assertComplete("0/4");
  }

  @Test
  void aTaintedNodeWaitsUntilItsPodsAreKnown() {
    fleet.taint("n1", Fixtures.settings().runtimeRequiredTaint()).pods().seen("n1", false);
    start(aPolicy("p"), oneByOne().runtimeRequired());
    assertCordoned();
    assertEquals(Set.of("n1"), fleet.last().podsWanted());
  }

  @Test
  void aBarrierHoldsWhileOneOfItsNodesIsMissingFromTheCache() {
    fleet
        .nodeWright(
            aNodeWright("first")
                .priority(1)
                .sequencing(Sequencing.ALL)
                .with(aPackage("base", "1.0.0")))
        .runToCompletion()
        .deleteNode("n4")
        .nodeWright(oneByOne());
    for (int i = 0; i < 10; i++) {
      fleet.reconcile("nw");
    }
    assertEquals(List.of(), fleet.cordoned());
    assertCordoned("n1");
  }
}
