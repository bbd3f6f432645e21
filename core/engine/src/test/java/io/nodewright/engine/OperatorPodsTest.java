package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.labels.OperatorFallback;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Drains of nodes that host the operator.
class OperatorPodsTest {
  private static final LabelSelector SYSTEM =
      new LabelSelector(new TreeMap<>(Map.of("pool", "system")), List.of());

  @Test
  void theOnlyNodeRebootsWithTheOperatorOnIt() {
    TestFleet fleet = fleet(new TestFleet().nodes("n1"), LabelSelector.EVERYTHING);
    fleet.pods().guardedBy("operator", "needs 1 healthy pod");

    fleet.runToCompletion();

    assertEquals(List.of(), fleet.pods().calls());
    assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
    assertTrue(OperatorFallback.isOn(fleet.view("n1")));
  }

  @Test
  void theFallbackIsRequestedBeforeAnyEviction() {
    TestFleet fleet =
        fleet(new TestFleet().nodes("n1", "n2"), LabelSelector.EVERYTHING).settleUntilCordoned();

    fleet.reconcile("nw");
    assertTrue(OperatorFallback.isOn(fleet.view("n1")));
    assertEquals(List.of(), fleet.pods().calls());

    fleet.reconcile("nw");
    assertEquals(List.of("evict operator"), fleet.pods().calls());
  }

  @Test
  void theOperatorIsNotEvictedIfNoOtherNodeCanRunIt() {
    TestFleet fleet =
        new TestFleet()
            .nodes("n1", "other-pool")
            .node(aNode("tainted").label("pool", "system").taint("gpu", "", "NoSchedule"))
            .node(aNode("cordoned").label("pool", "system"))
            .cordon("cordoned", true)
            .node(aNode("down").label("pool", "system"))
            .ready("down", false);

    fleet(fleet, SYSTEM).runToCompletion();

    assertEquals(List.of(), fleet.pods().calls());
    assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
  }

  @Test
  void theOperatorsPdbHoldsTheDrainForAtMostTwoMinutes() {
    TestFleet fleet = fleet(new TestFleet().nodes("n1", "n2"), LabelSelector.EVERYTHING);
    fleet.pods().guardedBy("operator", "needs 1 healthy pod");

    fleet.settle().wait(Duration.ofSeconds(110)).settle();
    assertEquals(List.of(), fleet.nodesWithRunningJobs());

    fleet.wait(Duration.ofSeconds(11)).runToCompletion();
    assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
    assertEquals(List.of(), fleet.cordoned());
  }

  @Test
  void theFallbackStaysUntilAReplicaIsSafe() {
    TestFleet fleet = fleet(new TestFleet().nodes("n1", "n2"), LabelSelector.EVERYTHING).settle();

    assertTrue(needed(fleet, new OperatorFallback.Replica("", false)));
    assertTrue(needed(fleet, new OperatorFallback.Replica("n2", false)));
    assertTrue(needed(fleet, new OperatorFallback.Replica("n1", true)));
    assertFalse(needed(fleet, new OperatorFallback.Replica("n2", true)));

    fleet.pods().gone("operator");
    fleet.runToCompletion();
    assertFalse(needed(fleet, new OperatorFallback.Replica("", false)));

    // With a new rollout pending, the fallback operator pod is needed again: a node could be
    // cordoned before the Deployment's replica is scheduled on it.
    fleet.nodeWright(aNodeWright("next").with(aPackage("q", "1.0.0")));
    assertTrue(needed(fleet, new OperatorFallback.Replica("", false)));
    assertFalse(needed(fleet, new OperatorFallback.Replica("n1", true)));
  }

  private static boolean needed(TestFleet fleet, OperatorFallback.Replica replica) {
    return OperatorFallback.needed(fleet.snapshot(), fleet.view("n1"), List.of(replica));
  }

  private static TestFleet fleet(TestFleet nodes, LabelSelector placement) {
    nodes.relabel("n1", "reboot", "yes").pods().add(aPod("operator").ofOperator(placement));
    return nodes.nodeWright(
        aNodeWright("nw")
            .selecting("reboot", "yes")
            .with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT)));
  }

  @Test
  void aNodeThatWaitsForItsTurnDoesNotWaitForTheOperatorAgain() {
    TestFleet fleet =
        fleet(
            new TestFleet().nodes("n1", "n2", "n3").relabel("n2", "reboot", "yes"),
            LabelSelector.EVERYTHING);
    fleet
        .pods()
        .add(aPod("standby").on("n2").ofOperator(LabelSelector.EVERYTHING))
        .guardedBy("operator", "no")
        .guardedBy("standby", "no");
    fleet.settle();
    assertTrue(fleet.findWait("n1", "p").orElseThrow().remedy().startsWith("none is needed"));

    fleet.wait(Duration.ofMinutes(2)).settle();

    assertEquals(List.of("n1", "n2"), fleet.nodesWithRunningJobs());
    assertEquals(NodeRecord.ABSENT, fleet.view("n2").record("nw").drainStartText());
  }
}
