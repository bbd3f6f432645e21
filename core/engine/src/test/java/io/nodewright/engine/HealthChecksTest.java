package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.maintenance.PolicyOverride;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthChecksTest extends MaintenancePolicyFixture {

  private TestFleet setUnhealthy(String... nodes) {
    SortedMap<String, String> failures = new TreeMap<>();
    List.of(nodes).forEach(node -> failures.put(node, "gpus: 0 GPUs"));
    return fleet.health("p", new HealthFacts("", failures));
  }

  private static Fixtures.NodeWrightBuilder tuning(String value) {
    return aNodeWright("nw")
        .budget(new Budget.Count(1))
        .with(aPackage("tuning", "1.0.0").onChange("a", Interrupt.Type.REBOOT).config("a", value));
  }

  private Fixtures.NodeWrightBuilder stoppingAtTheFirstFailure() {
    var strategy = new Strategy.Fixed(1, new Strategy.Thresholds(100, 1, 100));
    var all =
        new CompartmentSpec(
            CompartmentSpec.DEFAULT, LabelSelector.EVERYTHING, new Budget.Count(1), strategy);
    fleet.policy(new PolicyView("canary", all, List.of(), false));
    return rebooting("nw").policy("canary");
  }

  @Test
  void theLastNodeKeepsItsNodeWrightFromReadyWhileItFails() {
    setUnhealthy("n4");
    start(aPolicy("p")).runToCompletion();
    assertComplete("3/4");
    assertEquals(Status.IN_PROGRESS, fleet.published("nw").status());
    assertHeld("HealthCheckFailing on n4");
    assertHeld("MaintenancePolicy p: gpus: 0 GPUs");
    assertCordoned();

    assertEquals(Status.COMPLETE, setUnhealthy().settle().published("nw").status());
    assertEquals(Map.of(), fleet.view("n4").verifications());
  }

  @Test
  void aNodeIsNotCompleteBeforeItsFirstCheck() {
    start(aPolicy("p").unlimited());
    for (int stage = 0; stage < 4; stage++) {
      fleet.settle().complete("n1", "kernel");
    }
    for (int i = 0; i < 5; i++) {
      fleet.reconcile("nw");
    }
    assertFalse(fleet.view("n1").unschedulable());
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
    assertEquals(Status.COMPLETE, fleet.settle().status("n1", "nw"));
  }

  @Test
  void theNextBatchWaitsWithoutMaxUnavailable() {
    setUnhealthy("n1");
    start(aPolicy("p").unlimited(), oneByOne()).runToCompletion().wait(HOUR).runToCompletion();
    assertComplete("0/4");
    assertEquals(Map.of(), fleet.entries("n2", "nw"));
  }

  @Test
  void freeSlotsStayUnusedWhileANodeFails() {
    setUnhealthy("n1");
    start(aPolicy("p").maxUnavailable(2)).runNodeToCompletion("n1").runToCompletion();
    assertComplete("1/4");
    assertEquals(Set.of("n1"), fleet.slots("p").keySet());
    assertHeld("OtherNodeUnhealthy on n3");
  }

  @Test
  void otherNodeWrightsContinueElsewhere() {
    setUnhealthy("n1");
    start(aPolicy("p").maxUnavailable(2), oneByOne().selecting("zone", "a")).runToCompletion();
    fleet.nodeWright(rebooting("other").priority(500)).runToCompletion();
    assertEquals("2/4", fleet.published("other").completeNodes());
  }

  @Test
  void aDrainingNodeIsHeldAndThenReleased() {
    fleet.pods().add(aPod("training").on("n2").label("protected", "yes"));
    setUnhealthy("n1");
    start(aPolicy("p").maxUnavailable(2), rebooting("nw").protecting("protected", "yes"))
        .runToCompletion();
    fleet.pods().gone("training");
    assertCordoned("n2");
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
    fleet.wait(Duration.ofMinutes(10));
    assertCordoned();
  }

  @ParameterizedTest
  @ValueSource(strings = {"good", "better"})
  void aConfigFixReachesTheFailingNodeAndTheBadConfigDoesNotSpread(String fix) {
    start(aPolicy("p"), tuning("good")).runToCompletion();
    setUnhealthy("n1").edit("nw", tuning("bad")).runToCompletion();
    fleet.health(
        "p", new HealthFacts("alerts: NoGpus", new TreeMap<>(Map.of("n1", "gpus: 0 GPUs"))));
    fleet.edit("nw", tuning(fix));
    assertCordoned("n1");
    assertEquals(Map.of("a", fix), fleet.configOfJob("n1", "tuning", Stage.CONFIG));

    assertEquals(Status.COMPLETE, setUnhealthy().runToCompletion().published("nw").status());
    assertEquals(Map.of("a", fix), fleet.configOfJob("n2", "tuning", Stage.CONFIG));
  }

  @Test
  void aFixBypassesAnEarlierNodeWrightThatWaitsForItsSlot() {
    setUnhealthy("n1");
    start(aPolicy("p"), oneByOne().selecting("zone", "a")).runToCompletion();
    fleet
        .nodeWright(
            rebooting("first").priority(1).sequencing(Sequencing.ALL).selecting("zone", "b"))
        .settle();
    fleet.edit(
        "nw",
        aNodeWright("nw")
            .selecting("zone", "a")
            .with(aPackage("kernel", "2.0.0").interrupt(Interrupt.Type.REBOOT)));
    assertCordoned("n1");
    assertEquals(Status.COMPLETE, setUnhealthy().runToCompletion().published("nw").status());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTimeoutCountsTowardsTheFailureThreshold(boolean duringSoak) {
    setUnhealthy(duringSoak ? "none" : "n1");
    start(aPolicy("p").unlimited().soak(HOUR).healthTimeout(MINUTE), stoppingAtTheFirstFailure())
        .runToCompletion();
    assertEquals(Status.IN_PROGRESS, setUnhealthy("n1").settle().status("n1", "nw"));

    fleet.wait(MINUTE).runToCompletion();
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    assertTrue(fleet.condition("nw", "RolloutStopped").isPresent());
    assertHeld("HealthCheckTimeout on n1");
    assertEquals(Map.of(), fleet.entries("n2", "nw"));
  }

  @Test
  void aTimedOutNodeUsesTheBudgetUntilItPasses() {
    setUnhealthy("n1", "n2", "n3");
    start(
            aPolicy("p").unlimited().healthTimeout(MINUTE),
            rebooting("nw").budget(new Budget.Count(2)))
        .runToCompletion()
        .wait(HOUR)
        .runToCompletion();
    assertEquals(Map.of(), fleet.entries("n3", "nw"));
    assertEquals(Status.ERRORING, fleet.published("nw").status());
    assertEquals(Status.COMPLETE, setUnhealthy().runToCompletion().published("nw").status());
  }

  @Test
  void theHealthTimeoutSurvivesLostStatuses() {
    setUnhealthy("n1");
    start(aPolicy("p").unlimited().healthTimeout(HOUR), oneByOne())
        .runToCompletion()
        .wait(HOUR.minus(MINUTE));
    fleet.losePolicyStatus("p").loseStatus("nw").runToCompletion().wait(MINUTE).runToCompletion();
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    assertEquals(Map.of(), fleet.entries("n2", "nw"));
  }

  @Test
  void laterNodeWrightsWaitForTheCheck() {
    setUnhealthy("n1");
    start(aPolicy("p"), oneByOne())
        .nodeWright(aNodeWright("later").priority(500).with(aPackage("motd", "1.0.0")))
        .runToCompletion();
    assertEquals(Map.of(), fleet.entries("n1", "later"));
  }

  @Test
  void uncordonAfterHealthyNeedsANewBootAndAPassingCheck() {
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne()).runToCompletion();
    assertCordoned("n1");
    assertHeld("the Node's status is from before the reboot; the node stays cordoned");
    setUnhealthy("n1").reboot("n1");
    assertCordoned("n1");
    setUnhealthy();
    assertCordoned("n2");
  }

  @Test
  void uncordonAfterHealthyOutlastsWindowAndSelectorAndAllowsAFix() {
    setUnhealthy("n1");
    start(
            aPolicy("p").dailyWindowFrom(START).uncordonAfterHealthy(),
            oneByOne().selecting("zone", "a"))
        .runToCompletion()
        .reboot("n1")
        .wait(HOUR);
    assertCordoned("n1");
    fleet
        .edit(
            "nw",
            aNodeWright("nw")
                .selecting("zone", "a")
                .with(aPackage("kernel", "2.0.0").interrupt(Interrupt.Type.REBOOT)))
        .settle();
    assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());

    fleet.runToCompletion().reboot("n1").relabel("n1", "zone", "c");
    assertCordoned("n1");
    setUnhealthy();
    assertCordoned();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOverrideReleasesAFailingNodeOnlyWhileItLasts(boolean resumedInTime) {
    setUnhealthy("n1");
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne().selecting("zone", "a"))
        .runToCompletion()
        .reboot("n1");
    fleet.edit("nw", oneByOne().selecting("zone", "a").paused());
    fleet
        .maintenance(
            aPolicy("p")
                .uncordonAfterHealthy()
                .overridden(new PolicyOverride(fleet.now().plus(HOUR), "", false))
                .build())
        .settle();

    fleet
        .wait(resumedInTime ? MINUTE : HOUR)
        .settle()
        .edit("nw", oneByOne().selecting("zone", "a"))
        .settle();

    assertEquals(!resumedInTime, fleet.view("n1").unschedulable());
  }

  @Test
  void aStopIsReportedInsteadOfThePolicysBudget() {
    setUnhealthy("n1");
    start(aPolicy("p").healthTimeout(MINUTE), stoppingAtTheFirstFailure())
        .runToCompletion()
        .wait(MINUTE)
        .runToCompletion();
    assertEquals("ROLLOUT_STOPPED", fleet.waitReason("n2", ""));
  }

  @Test
  void aDeletionWaitsTenMinutesForAFailingNode() {
    setUnhealthy("n1");
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne()).runToCompletion().delete("nw");
    assertCordoned("n1");
    fleet.wait(Duration.ofMinutes(10));
    assertCordoned();
    assertFalse(fleet.exists("nw"));
    assertEquals(Set.of("n1"), fleet.slots("p").keySet());
  }

  @Test
  void deletingThePolicyEndsTheWait() {
    setUnhealthy("n1");
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne())
        .runToCompletion()
        .withoutMaintenance("p")
        .runToCompletion();
    assertComplete("4/4");
    assertCordoned();
  }

  @Test
  void ignoringTheNodeLetsTheOthersContinue() {
    setUnhealthy("n1");
    start(aPolicy("p"), oneByOne()).runToCompletion().ignore("n1", true).runToCompletion();
    assertComplete("3/4");
    assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
  }
}
