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
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.maintenance.PolicyOverride;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MaintenanceRulesTest extends MaintenancePolicyFixture {

  private static final Instant LATER = START.plus(HOUR);

  @Test
  void nodeWrightsTakeTurns() {
    fleet
        .maintenance(aPolicy("p").build())
        .nodeWright(rebooting("a").selecting("zone", "a"))
        .nodeWright(rebooting("b").selecting("zone", "b"));
    for (String node : List.of("n1", "n2", "n3", "n4")) {
      assertCordoned(node);
      fleet.runNodeToCompletion(node);
    }
    assertEquals(Map.of(), fleet.slots("p"));
  }

  @Test
  void aFrozenCompartmentDoesNotCostANodeWrightItsTurn() {
    var single = new Strategy.Fixed(1, Strategy.Thresholds.DEFAULTS);
    var rest =
        new CompartmentSpec(
            CompartmentSpec.DEFAULT, LabelSelector.EVERYTHING, new Budget.Count(1), single);
    var frozen =
        new CompartmentSpec(
            "frozen",
            new LabelSelector(new TreeMap<>(Map.of("pool", "cpu")), List.of()),
            new Budget.Count(0),
            single);
    List.of("n1", "n2", "n3").forEach(node -> fleet.relabel(node, "pool", "gpu"));
    fleet
        .relabel("n4", "pool", "cpu")
        .policy(new PolicyView("split", rest, List.of(frozen), false))
        .maintenance(aPolicy("p").selecting("pool", "gpu").build())
        .nodeWright(rebooting("a").selecting("zone", "a"))
        .nodeWright(rebooting("b").selecting("zone", "b").policy("split"));
    assertCordoned("n1");

    fleet.runNodeToCompletion("n1");

    assertCordoned("n2");
  }

  @Test
  void aForeignCordonCountsButItsNodeNeedsNoFurtherSlot() {
    fleet
        .cordon("n4", true)
        .maintenance(aPolicy("p").build())
        .nodeWright(rebooting("nw").budget(new Budget.Count(1)))
        .runToCompletion();
    assertEquals(Status.COMPLETE, fleet.status("n4", "nw"));
    assertHeld("allows 1 unavailable node(s) and has 1: n4 (cordoned)");
    fleet.cordon("n4", false);
    assertCordoned("n1");
  }

  @Test
  void oneZoneAtATime() {
    start(aPolicy("p").maxUnavailable(4).oneDomainOf("zone"));
    assertCordoned("n1", "n3");
    assertHeld("MaintenanceTopology on n2");
    fleet.runNodeToCompletion("n1").runNodeToCompletion("n3");
    assertCordoned("n2", "n4");
  }

  @Test
  void aNodeThatABatchSkippedIsScoredInALaterOne() {
    var pairs =
        new CompartmentSpec(
            CompartmentSpec.DEFAULT,
            LabelSelector.EVERYTHING,
            new Budget.Count(2),
            new Strategy.Fixed(2, Strategy.Thresholds.DEFAULTS));
    fleet
        .policy(new PolicyView("pairs", pairs, List.of(), false))
        .maintenance(aPolicy("p").maxUnavailable(4).oneDomainOf("zone").soak(HOUR).build())
        .nodeWright(rebooting("nw").policy("pairs"))
        .runToCompletion();
    assertEquals(Set.of("n1", "n3"), fleet.slots("p").keySet());
    fleet.wait(HOUR).runToCompletion();
    assertEquals(
        4, fleet.published("nw").compartments().firstEntry().getValue().batch().completedNodes());
  }

  @Test
  void aClosingWindowReleasesADrainingNodeAndLetsAStartedOneFinish() {
    fleet.pods().add(aPod("training").on("n2").label("protected", "yes"));
    fleet
        .maintenance(aPolicy("p").maxUnavailable(2).dailyWindowFrom(START).build())
        .nodeWright(
            rebooting("nw")
                .with(
                    aPackage("driver", "1.0.0")
                        .dependsOn("kernel", "1.0.0")
                        .interrupt(Interrupt.Type.REBOOT))
                .protecting("protected", "yes"));
    assertCordoned("n1", "n2");
    fleet.wait(HOUR);
    assertCordoned("n1");
    fleet.runToCompletion().wait(HOUR);
    assertCordoned();
    assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
    assertEquals(Map.of(), fleet.slots("p"));
    assertHeld("the next opens at 2026-03-05T10:00:00Z");
  }

  @Test
  void aConfigInterruptWaitsForTheWindow() {
    var tuning = aPackage("tuning", "1.0.0").onChange("a", Interrupt.Type.REBOOT);
    fleet
        .maintenance(aPolicy("p").dailyWindowFrom(LATER).build())
        .nodeWright(aNodeWright("nw").with(tuning.config("a", "1")))
        .runToCompletion();
    assertEquals(Status.COMPLETE, fleet.published("nw").status());
    fleet.cordon("n4", true).edit("nw", aNodeWright("nw").with(tuning.config("a", "2"))).settle();
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
    fleet.cordon("n4", false).wait(HOUR);
    assertCordoned("n1");
  }

  @Test
  void aNewNodeBypassesABatchThatWaitsForTheWindow() {
    fleet
        .maintenance(aPolicy("p").dailyWindowFrom(LATER).build())
        .nodeWright(rebooting("nw").runtimeRequired().budget(new Budget.Count(1)))
        .settle();
    fleet.nodes("n5").taint("n5", Fixtures.settings().runtimeRequiredTaint()).runToCompletion();
    assertEquals("1/5", fleet.published("nw").completeNodes());
    assertEquals(List.of(), fleet.view("n5").taints());
  }

  @Test
  void aFailedCheckRestartsTheSoak() {
    start(aPolicy("p").soak(HOUR)).runToCompletion();
    fleet
        .health("p", new HealthFacts("", new TreeMap<>(Map.of("n1", "no GPUs"))))
        .wait(HOUR)
        .settle();
    assertHeld("node n1 fails a health check of MaintenancePolicy p: no GPUs");
    fleet.health("p", HealthFacts.PASSING).settle().wait(HOUR.minusMinutes(1));
    assertCordoned();
    fleet.wait(Duration.ofMinutes(1));
    assertCordoned("n2");
  }

  @Test
  void anAlertHoldsOnlyNewNodes() {
    start(aPolicy("p"))
        .health("p", new HealthFacts("alerts: EtcdDown", new TreeMap<>()))
        .runToCompletion();
    assertEquals("1/4", fleet.published("nw").completeNodes());
    assertHeld("alerts: EtcdDown");
  }

  @Test
  void anInvalidPolicyHoldsNodesWithoutUsingAnotherPolicysSlot() {
    fleet.maintenance(aPolicy("valid").build());
    start(aPolicy("p").invalid("spec.soak: bad"));
    assertCordoned();
    assertHeld("MaintenancePolicy p is invalid: spec.soak: bad");
    assertEquals(Map.of(), fleet.slots("valid"));
  }

  @Test
  void crossedClaimsOfTwoLeadersDoNotDeadlock() {
    var claim = new MaintenanceSlot("nw", MaintenanceSlot.Phase.CLAIMED, START, false, "");
    Map.of("p", "n1", "q", "n2")
        .forEach(
            (policy, node) ->
                fleet.maintenance(
                    aPolicy(policy)
                        .build()
                        .withStatus(
                            new MaintenanceStatus(
                                new TreeMap<>(Map.of(node, claim)),
                                new TreeMap<>(),
                                4,
                                1,
                                1,
                                Instant.MAX,
                                List.of()))));
    fleet.nodeWright(rebooting("nw"));
    assertCordoned();
    fleet.wait(Duration.ofMinutes(1));
    assertCordoned("n1");
  }

  @Test
  void anOrderingBarrierDoesNotTrapTheLastSlot() {
    start(aPolicy("p"))
        .nodeWright(
            rebooting("first").priority(1).sequencing(Sequencing.ALL).selecting("zone", "b"))
        .runNodeToCompletion("n1");
    assertCordoned("n2");
    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
  }

  @Test
  void anOrderingBarrierDoesNotTrapANewNodeThatFillsTheBudget() {
    fleet
        .deleteNode("n3")
        .taint("n1", Fixtures.settings().runtimeRequiredTaint())
        .maintenance(aPolicy("p").build())
        .nodeWright(rebooting("nw").runtimeRequired().selecting("zone", "a"));
    assertCordoned("n1");
    assertEquals(Map.of(), fleet.slots("p"));
    fleet.nodeWright(
        rebooting("first").priority(1).sequencing(Sequencing.ALL).selecting("zone", "b"));
    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("first").status());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOverrideExpires(boolean ignoreLimits) {
    start(
        aPolicy("p")
            .dailyWindowFrom(LATER)
            .overridden(new PolicyOverride(START.plusSeconds(60), "", ignoreLimits)));
    fleet.wait(Duration.ofMinutes(1)).runToCompletion();
    assertEquals(ignoreLimits ? "4/4" : "1/4", fleet.published("nw").completeNodes());
  }

  @Test
  void slotsDoNotOutliveTheirNodeOrNodeWright() {
    start(aPolicy("p")).deleteNode("n1").settle().wait(HOUR).settle();
    assertEquals(Set.of("n2"), fleet.slots("p").keySet());
    fleet.delete("nw").runToCompletion().wait(HOUR);
    assertCordoned();
    assertEquals(Map.of(), fleet.slots("p"));
  }

  @Test
  void aNewPolicyAdoptsWorkInProgress() {
    fleet
        .nodeWright(rebooting("nw").budget(new Budget.Count(2)))
        .settle()
        .maintenance(aPolicy("p").build())
        .settle();
    assertEquals(Set.of("n1", "n2"), fleet.slots("p").keySet());
    fleet.runNodeToCompletion("n1").runNodeToCompletion("n2");
    assertCordoned("n3");
  }

  @Test
  void aLeftoverCordonAnnotationDoesNotGrantASlot() {
    start(aPolicy("p"))
        .ignore("n1", true)
        .cordon("n1", false)
        .settle()
        .ignore("n1", false)
        .settle();
    assertFalse(fleet.view("n1").unschedulable());
    fleet.runNodeToCompletion("n2");
    assertTrue(fleet.view("n1").unschedulable());
  }

  @Test
  void aDeselectedNodeKeepsItsSlotUntilItHasSoaked() {
    start(aPolicy("p").selecting("zone", "a").soak(HOUR))
        .relabel("n1", "zone", "c")
        .runToCompletion();
    assertEquals(Set.of("n1"), fleet.slots("p").keySet());
    assertEquals(Set.of("n3"), fleet.wait(HOUR).settle().slots("p").keySet());
  }

  @Test
  void begunWorkWaitsForADeletionWhoseRecordIsUnreadable() {
    start(aPolicy("p"), aNodeWright("early").with(aPackage("tool", "1.0.0").uninstall(true, false)))
        .runToCompletion()
        .nodeWright(rebooting("nw"))
        .settle();

    fleet
        .record("n1", "early", new NodeState.Unreadable("damaged"))
        .delete("early")
        .complete("n1", "kernel")
        .settle();

    assertEquals("none", fleet.running("n1", "kernel"));
  }
}
