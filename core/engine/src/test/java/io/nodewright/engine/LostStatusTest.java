package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.PolicyView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rollout safeguards still hold after a status is erased, for example by a restore from backup.
class LostStatusTest {

  private static final Duration SOAK = Duration.ofHours(1);

  private final TestFleet fleet = new TestFleet().nodes("n1", "n2", "n3", "n4", "n5", "n6");

  private static Fixtures.NodeWrightBuilder rebooting() {
    return aNodeWright("nw").with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT));
  }

  private static Fixtures.NodeWrightBuilder canary() {
    return aNodeWright("nw").policy("canary").with(aPackage("p", "1.0.0"));
  }

  private void stopAfter(int failedBatches, int batchSize) {
    stopAfter(failedBatches, batchSize, canary());
  }

  private void stopAfter(int failedBatches, int batchSize, Fixtures.NodeWrightBuilder nodeWright) {
    Strategy strategy =
        new Strategy.Fixed(batchSize, new Strategy.Thresholds(100, failedBatches, 100));
    fleet.policy(
        new PolicyView(
            "canary",
            new CompartmentSpec(
                CompartmentSpec.DEFAULT,
                LabelSelector.EVERYTHING,
                new Budget.Count(batchSize),
                strategy),
            List.of(),
            true));
    fleet.nodeWright(nodeWright).settle();
  }

  private TestFleet fail(String node) {
    return fleet.failAttempt(node, "p").failJob(node, "p", "BackoffLimitExceeded").settle();
  }

  @Test
  void aFailureInTheRunningBatchStillStopsTheRollout() {
    stopAfter(1, 2);
    fail("n1").loseStatus("nw").runToCompletion();
    assertTrue(fleet.condition("nw", "RolloutStopped").isPresent());
    assertEquals("1/6", fleet.published("nw").completeNodes());
  }

  @ParameterizedTest(name = "paused: {0}")
  @ValueSource(booleans = {false, true})
  void aCanaryThatFailsAfterwardsStillStopsTheRollout(boolean paused) {
    stopAfter(1, 1);
    fleet.edit("nw", paused ? canary().paused() : canary()).settle().loseStatus("nw").settle();
    fleet.edit("nw", canary()).settle();
    assertEquals(List.of(), fail("n1").nodesWithRunningJobs());
    assertTrue(fleet.condition("nw", "RolloutStopped").isPresent());
  }

  @ParameterizedTest(name = "paused: {0}")
  @ValueSource(booleans = {false, true})
  void aCanaryThatIsFailingItsHealthCheckStillStopsTheRollout(boolean paused) {
    stopAfter(1, 1, rebooting().policy("canary").paused());
    fleet
        .health("policy", new HealthFacts("", new TreeMap<>(Map.of("n1", "gpu: false"))))
        .maintenance(aPolicy("policy").maxUnavailable(2).healthTimeout(SOAK).build())
        .edit("nw", rebooting().policy("canary"))
        .runToCompletion();
    var canary = rebooting().policy("canary");
    fleet.edit("nw", paused ? canary.paused() : canary).settle().loseStatus("nw").settle();
    fleet.edit("nw", rebooting().policy("canary")).settle().wait(SOAK).runToCompletion();
    assertEquals(Map.of(), fleet.entries("n2", "nw"));
    assertTrue(fleet.condition("nw", "RolloutStopped").isPresent());
  }

  @Test
  void earlierFailedBatchesStillCount() {
    stopAfter(2, 1);
    fail("n1").loseStatus("nw").settle();
    assertEquals(List.of(), fail("n2").nodesWithRunningJobs());
  }

  @Test
  void aFailedBatchBeforeASuccessfulOneStopsNothing() {
    stopAfter(2, 1);
    fail("n1").wait(Duration.ofMinutes(1)).runNodeToCompletion("n2").loseStatus("nw").settle();
    assertEquals(List.of("n4"), fail("n3").nodesWithRunningJobs());
  }

  @Test
  void anUnhealthyNodeKeepsItsSlot() {
    fleet.health("policy", new HealthFacts("", new TreeMap<>(Map.of("n1", "gpu: false"))));
    fleet.maintenance(aPolicy("policy").build()).nodeWright(rebooting()).runToCompletion();
    fleet.losePolicyStatus("policy").settle().wait(SOAK).settle();
    assertEquals(List.of(), fleet.cordoned());
    assertEquals(List.of("n2"), fleet.health("policy", HealthFacts.PASSING).settle().cordoned());
    assertEquals(Map.of(), fleet.view("n1").verifications());
  }

  @Test
  void aSoakContinues() {
    fleet
        .maintenance(aPolicy("policy").soak(SOAK).build())
        .nodeWright(rebooting())
        .runToCompletion();
    fleet.wait(SOAK.minusMinutes(1)).losePolicyStatus("policy").settle();
    assertEquals(List.of(), fleet.wait(Duration.ofSeconds(45)).settle().cordoned());
    assertEquals(List.of("n2"), fleet.wait(Duration.ofSeconds(15)).settle().cordoned());
  }

  @Test
  void aRebootIsStillNoticed() {
    fleet
        .settings(Fixtures.reapplying())
        .nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0")))
        .runToCompletion();
    assertEquals(
        List.of("n3"), fleet.loseStatus("nw").reboot("n3").settle().nodesWithRunningJobs());
  }

  @Test
  void nothingIsAdmittedWhileACordonMayBeInFlight() {
    fleet.nodeWright(rebooting().budget(new Budget.Count(1))).maxStarts(0).settle().maxStarts(9);
    fleet
        .entry("n2", "nw", "other|1.0.0", Stage.CONFIG, StageState.COMPLETE)
        .busy("n2", "nw")
        .loseStatus("nw");
    assertEquals(List.of(), fleet.settle().cordoned());
    assertEquals(Map.of(), fleet.published("nw").nodePriority());
    assertEquals(List.of("n1"), fleet.idle().settle().cordoned());
  }

  @Test
  void aCanaryBetweenTwoStagesStaysTheOnlyNodeOfItsBatch() {
    fleet.ignore("n1", true);
    stopAfter(1, 1);
    fleet.ignore("n1", false).complete("n2", "p").recordResults("nw");
    assertEquals("apply/complete", fleet.at("n2", "nw", "p|1.0.0"));
    assertEquals(List.of("n2"), fleet.loseStatus("nw").settle().nodesWithRunningJobs());
  }
}
