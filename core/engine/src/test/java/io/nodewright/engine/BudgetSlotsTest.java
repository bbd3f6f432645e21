package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The number of disrupted nodes never exceeds the budget, even if those nodes are tainted, fail or
/// are deselected.
class BudgetSlotsTest {
  private static final Taint FOREIGN =
      new Taint("node.cilium.io/agent-not-ready", "", "NoSchedule");

  private final TestFleet fleet = new TestFleet().nodes("n1", "n2", "n3", "n4");

  private static Fixtures.PackageBuilder reboot() {
    return aPackage("a", "1.0.0").interrupt(Interrupt.Type.REBOOT).uninstall(true, false);
  }

  private static Fixtures.NodeWrightBuilder limited(int count) {
    return aNodeWright("nw").budget(new Budget.Count(count)).with(reboot());
  }

  private static PolicyView policy(int failureThreshold) {
    return new PolicyView(
        "p",
        new CompartmentSpec(
            CompartmentSpec.DEFAULT,
            LabelSelector.EVERYTHING,
            new Budget.Count(1),
            new Strategy.Fixed(1, new Strategy.Thresholds(100, failureThreshold, 100))),
        List.of(),
        true);
  }

  private void underPolicy(int failureThreshold) {
    fleet
        .policy(policy(failureThreshold))
        .nodeWright(aNodeWright("nw").policy("p").with(reboot()))
        .settle();
  }

  private void fail(String node) {
    fleet.failAttempt(node, "a").failJob(node, "a", "BackoffLimitExceeded").settle();
  }

  private Condition exhausted() {
    return fleet.condition("nw", "BudgetExhausted").orElseThrow();
  }

  @Test
  void aTaintedNodeKeepsItsSlotDuringAndBetweenStages() {
    fleet.nodeWright(limited(1)).settle().taint("n1", FOREIGN).settle();
    assertEquals(List.of("n1"), fleet.cordoned());
    fleet.runToCompletion();
    assertEquals(List.of("n1"), fleet.cordoned());
    assertEquals("BlockedNodes", exhausted().reason());
    assertEquals(Status.COMPLETE, fleet.taint("n1").runToCompletion().published("nw").status());
  }

  @Test
  void aJobKeepsItsSlotWithoutACordon() {
    fleet
        .nodeWright(limited(1).with(aPackage("a", "1.0.0")))
        .settle()
        .taint("n1", FOREIGN)
        .settle();
    assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
    assertEquals(List.of("n2"), fleet.complete("n1", "a").settle().nodesWithRunningJobs());
  }

  @Test
  void aCordonInFlightKeepsItsSlot() {
    fleet.nodeWright(limited(1)).settleUntil(() -> !fleet.published("nw").nodePriority().isEmpty());
    assertEquals(List.of(), fleet.busy("n1", "nw").taint("n1", FOREIGN).settle().cordoned());
    assertEquals(List.of("n2"), fleet.idle().settle().cordoned());
    assertEquals(List.of("n2"), fleet.taint("n1").taint("n2", FOREIGN).settle().cordoned());
  }

  @Test
  void aDeselectedNodeKeepsItsSlotUntilItsJobEnds() {
    fleet
        .relabel("n1", "gpu", "yes")
        .relabel("n2", "gpu", "yes")
        .nodeWright(limited(1).selecting("gpu", "yes"))
        .settle();
    assertEquals(List.of("n1"), fleet.relabel("n1", "gpu", "no").settle().cordoned());
    assertEquals(List.of("n2"), fleet.complete("n1", "a").settle().cordoned());
  }

  @Test
  void aNodeWaitingForAnEarlierNodeWrightKeepsItsSlot() {
    fleet.relabel("n1", "gpu", "yes").nodeWright(limited(1)).settle();
    fleet.nodeWright(aNodeWright("first").selecting("gpu", "yes").with(aPackage("b", "1.0.0")));
    assertEquals(List.of("n1"), fleet.settle().cordoned());
    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
  }

  @Test
  void failedNodesShrinkTheBatchAndAreNamedWhenTheyFillIt() {
    fleet.nodeWright(limited(2)).settle();
    fail("n1");
    assertEquals(List.of("n1", "n3"), fleet.runNodeToCompletion("n2").cordoned());
    fail("n3");
    assertEquals(List.of("n1", "n3"), fleet.cordoned());
    assertEquals("FailedNodes", exhausted().reason());
    assertTrue(exhausted().message().contains("failed nodes (n1, n3)"), exhausted()::message);
    assertEquals("BUDGET_EXHAUSTED", fleet.waitReason("n4", ""));
    assertEquals(List.of("n4"), fleet.ignore("n1", true).settle().nodesWithRunningJobs());
  }

  static Stream<Fixtures.PackageBuilder> corrections() {
    return Stream.of(
        reboot().image("example/fixed"),
        reboot().env("MODE", "fixed"),
        reboot().uninstall(true, true),
        aPackage("a", "1.0.1"));
  }

  @ParameterizedTest
  @MethodSource("corrections")
  void aCorrectedSpecProceedsOnTheFailedNode(Fixtures.PackageBuilder corrected) {
    fleet.nodeWright(limited(1)).settle();
    fail("n1");
    fleet.edit("nw", limited(1).with(corrected)).reconcile("nw");
    assertEquals(Optional.empty(), fleet.condition("nw", "Stalled"));
    assertEquals(List.of("n1"), fleet.settle().nodesWithRunningJobs());
    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
    assertEquals(List.of(), fleet.cordoned());
  }

  @Test
  void correctedConfigProceedsOnTheFailedNodeFirst() {
    fleet.nodeWright(limited(1)).runNodeToCompletion("n1").complete("n2", "a").settle();
    fail("n2");
    fleet.edit("nw", limited(1).with(reboot().config("key", "fixed"))).reconcile("nw");
    assertEquals(Optional.empty(), fleet.condition("nw", "Stalled"));
    assertEquals(List.of("n2"), fleet.settle().nodesWithRunningJobs());
    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
  }

  @Test
  void aDeletionProceedsOnTheFailedNode() {
    fleet.nodeWright(limited(1)).runNodeToCompletion("n1");
    fail("n2");
    assertEquals(List.of("n2"), fleet.delete("nw").settle().cordoned());
    assertFalse(fleet.runToCompletion().exists("nw"));
    assertEquals(List.of(), fleet.cordoned());
  }

  @Test
  void aPolicyWithoutAThresholdKeepsTheSlot() {
    underPolicy(0);
    fail("n1");
    assertEquals(List.of("n1"), fleet.cordoned());
  }

  @Test
  void failuresOnTaintedNodesCountTowardsTheThreshold() {
    underPolicy(2);
    fail("n1");
    fleet.taint("n2", FOREIGN).settle();
    fail("n2");
    assertEquals(Status.ERRORING, fleet.status("n2", "nw"));
    assertEquals(List.of("n1", "n2"), fleet.cordoned());
    assertEquals("RolloutStopped", fleet.condition("nw", "Stalled").orElseThrow().reason());
  }

  @Test
  void aStopSurvivesARestoreThatBringsThePolicyBackLast() {
    underPolicy(1);
    fail("n1");
    fleet.jobNames().forEach(fleet::deleteJob);
    fleet.loseStatus("nw").withoutPolicy("p").settle().policy(policy(1)).runToCompletion();
    assertTrue(fleet.condition("nw", "RolloutStopped").isPresent());
    assertEquals("1/4", fleet.published("nw").completeNodes());
    assertEquals(List.of("n2"), fleet.resetBatches("nw").settle().cordoned());
    assertEquals(Map.of(), fleet.nodeWright("nw").stoppedCompartments());
  }

  @Test
  void aCanaryThatWasResetIsScoredAgain() {
    underPolicy(1);
    fail("n1");
    fleet.reset("n1", "nw").resetRollout("nw").settle();
    fail("n1");
    assertEquals(List.of("n1"), fleet.cordoned());
  }

  @Test
  void loweringTheCountToZeroFinishesOnlyTheNodesInProgress() {
    fleet.nodeWright(limited(2)).settle().edit("nw", limited(0)).runToCompletion();
    assertEquals("2/4", fleet.published("nw").completeNodes());
    assertEquals(List.of(), fleet.cordoned());
    assertEquals("ZeroBudget", exhausted().reason());
  }
}
