package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenanceBuilder.aPolicy;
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

class HealthChecksTest extends PolicyFleet {

  private TestFleet sick(String... nodes) {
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
    sick("n4");
    start(aPolicy("p")).runToTheEnd();
    assertComplete("3/4");
    assertEquals(Status.IN_PROGRESS, fleet.published("nw").status());
    assertHeld("HealthCheckFailing on n4");
    assertHeld("MaintenancePolicy p: gpus: 0 GPUs");
    assertCordoned();

    assertEquals(Status.COMPLETE, sick().settle().published("nw").status());
    assertEquals(Map.of(), fleet.view("n4").verifications());
  }

  @Test
  void aNodeIsNotCompleteBeforeItsFirstCheck() {
    start(aPolicy("p").unlimited());
    for (int stage = 0; stage < 4; stage++) {
      fleet.settle().complete("n1", "kernel");
    }
    for (int i = 0; i < 5; i++) {
      fleet.pass("nw");
    }
    assertFalse(fleet.view("n1").unschedulable());
    assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
    assertEquals(Status.COMPLETE, fleet.settle().status("n1", "nw"));
  }

  @Test
  void theNextBatchWaitsWithoutMaxUnavailable() {
    sick("n1");
    start(aPolicy("p").unlimited(), oneByOne()).runToTheEnd().wait(HOUR).runToTheEnd();
    assertComplete("0/4");
    assertEquals(Map.of(), fleet.entries("n2", "nw"));
  }

  @Test
  void freeSlotsStayUnusedWhileANodeFails() {
    sick("n1");
    start(aPolicy("p").maxUnavailable(2)).runToTheEndOf("n1").runToTheEnd();
    assertComplete("1/4");
    assertEquals(Set.of("n1"), fleet.slots("p").keySet());
    assertHeld("OtherNodeUnhealthy on n3");
  }

  @Test
  void otherNodeWrightsContinueElsewhere() {
    sick("n1");
    start(aPolicy("p").maxUnavailable(2), oneByOne().selecting("zone", "a")).runToTheEnd();
    fleet.nodeWright(rebooting("other").priority(500)).runToTheEnd();
    assertEquals("2/4", fleet.published("other").completeNodes());
  }

  @Test
  void aDrainingNodeIsHeldAndThenReleased() {
    fleet.pods().add(aPod("training").on("n2").label("protected", "yes"));
    sick("n1");
    start(aPolicy("p").maxUnavailable(2), rebooting("nw").protecting("protected", "yes"))
        .runToTheEnd();
    fleet.pods().gone("training");
    assertCordoned("n2");
    assertEquals(List.of(), fleet.nodesAtWork());
    fleet.wait(Duration.ofMinutes(10));
    assertCordoned();
  }

  @ParameterizedTest
  @ValueSource(strings = {"good", "better"})
  void aCorrectedConfigReachesTheFailingNodeAndTheBadOneNoOther(String fix) {
    start(aPolicy("p"), tuning("good")).runToTheEnd();
    sick("n1").edit("nw", tuning("bad")).runToTheEnd();
    fleet.health(
        "p", new HealthFacts("alerts: NoGpus", new TreeMap<>(Map.of("n1", "gpus: 0 GPUs"))));
    fleet.edit("nw", tuning(fix));
    assertCordoned("n1");
    assertEquals(Map.of("a", fix), fleet.configOfJob("n1", "tuning", Stage.CONFIG));

    assertEquals(Status.COMPLETE, sick().runToTheEnd().published("nw").status());
    assertEquals(Map.of("a", fix), fleet.configOfJob("n2", "tuning", Stage.CONFIG));
  }

  @Test
  void aFixPassesABarrierThatWaitsForItsSlot() {
    sick("n1");
    start(aPolicy("p"), oneByOne().selecting("zone", "a")).runToTheEnd();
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
    assertEquals(Status.COMPLETE, sick().runToTheEnd().published("nw").status());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTimeoutCountsTowardsTheFailureThreshold(boolean duringSoak) {
    sick(duringSoak ? "none" : "n1");
    start(aPolicy("p").unlimited().soak(HOUR).healthTimeout(MINUTE), stoppingAtTheFirstFailure())
        .runToTheEnd();
    assertEquals(Status.IN_PROGRESS, sick("n1").settle().status("n1", "nw"));

    fleet.wait(MINUTE).runToTheEnd();
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    assertTrue(fleet.condition("nw", "RolloutStopped").isPresent());
    assertHeld("HealthCheckTimeout on n1");
    assertEquals(Map.of(), fleet.entries("n2", "nw"));
  }

  @Test
  void aTimedOutNodeUsesTheBudgetUntilItPasses() {
    sick("n1", "n2", "n3");
    start(
            aPolicy("p").unlimited().healthTimeout(MINUTE),
            rebooting("nw").budget(new Budget.Count(2)))
        .runToTheEnd()
        .wait(HOUR)
        .runToTheEnd();
    assertEquals(Map.of(), fleet.entries("n3", "nw"));
    assertEquals(Status.ERRORING, fleet.published("nw").status());
    assertEquals(Status.COMPLETE, sick().runToTheEnd().published("nw").status());
  }

  @Test
  void lostStatusesForgetNeitherTheFailureNorItsTime() {
    sick("n1");
    start(aPolicy("p").unlimited().healthTimeout(HOUR), oneByOne())
        .runToTheEnd()
        .wait(HOUR.minus(MINUTE));
    fleet.losePolicyStatus("p").loseStatus("nw").runToTheEnd().wait(MINUTE).runToTheEnd();
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    assertEquals(Map.of(), fleet.entries("n2", "nw"));
  }

  @Test
  void laterNodeWrightsWaitForTheCheck() {
    sick("n1");
    start(aPolicy("p"), oneByOne())
        .nodeWright(aNodeWright("later").priority(500).with(aPackage("motd", "1.0.0")))
        .runToTheEnd();
    assertEquals(Map.of(), fleet.entries("n1", "later"));
  }

  @Test
  void afterHealthyNeedsANewBootAndAPassingCheck() {
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne()).runToTheEnd();
    assertCordoned("n1");
    assertHeld("the Node's status is from before the reboot; the node stays cordoned");
    sick("n1").reboot("n1");
    assertCordoned("n1");
    sick();
    assertCordoned("n2");
  }

  @Test
  void afterHealthyOutlastsTheWindowAndTheSelectorAndLetsAFixRun() {
    sick("n1");
    start(aPolicy("p").opening(START).uncordonAfterHealthy(), oneByOne().selecting("zone", "a"))
        .runToTheEnd()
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
    assertEquals(List.of("n1"), fleet.nodesAtWork());

    fleet.runToTheEnd().reboot("n1").relabel("n1", "zone", "c");
    assertCordoned("n1");
    sick();
    assertCordoned();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOverrideReleasesAFailingNodeOnlyWhileItLasts(boolean resumedInTime) {
    sick("n1");
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne().selecting("zone", "a"))
        .runToTheEnd()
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
    sick("n1");
    start(aPolicy("p").healthTimeout(MINUTE), stoppingAtTheFirstFailure())
        .runToTheEnd()
        .wait(MINUTE)
        .runToTheEnd();
    assertEquals("ROLLOUT_STOPPED", fleet.verdict("n2", ""));
  }

  @Test
  void aDeletionWaitsForAFailingNodeOnlySoLong() {
    sick("n1");
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne()).runToTheEnd().delete("nw");
    assertCordoned("n1");
    fleet.wait(Duration.ofMinutes(10));
    assertCordoned();
    assertFalse(fleet.exists("nw"));
    assertEquals(Set.of("n1"), fleet.slots("p").keySet());
  }

  @Test
  void deletingThePolicyEndsTheWait() {
    sick("n1");
    start(aPolicy("p").uncordonAfterHealthy(), oneByOne())
        .runToTheEnd()
        .withoutMaintenance("p")
        .runToTheEnd();
    assertComplete("4/4");
    assertCordoned();
  }

  @Test
  void ignoringTheNodeLetsTheOthersContinue() {
    sick("n1");
    start(aPolicy("p"), oneByOne()).runToTheEnd().ignore("n1", true).runToTheEnd();
    assertComplete("3/4");
    assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
  }
}
