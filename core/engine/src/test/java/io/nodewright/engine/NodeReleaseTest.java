package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// When a node leaves a NodeWright, its work stops and its drain state is cleared, so that a later
/// drain starts afresh.
class NodeReleaseTest extends MaintenancePolicyFixture {

  private static Fixtures.NodeWrightBuilder zoneA() {
    return oneByOne().selecting("zone", "a");
  }

  private void blockDrain() {
    fleet.pods().add(aPod("db").on("n1")).guardedBy("db", "needs 1 healthy pod");
  }

  private void assertNoDrainRecorded() {
    NodeRecord record = fleet.view("n1").record("nw");
    assertEquals(NodeRecord.ABSENT, record.drainStartText());
    assertEquals(NodeRecord.ABSENT, record.drainBlockedText());
  }

  private Fixtures.NodeWrightBuilder timedDrain() {
    return zoneA()
        .draining(
            new DrainSettings(
                false, true, true, true, Duration.ofMinutes(30), Duration.ofSeconds(-1)));
  }

  @Test
  void aDeselectedNodeForgetsItsDrain() {
    blockDrain();
    fleet.nodeWright(timedDrain()).settle();
    assertNotEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").drainStartText());
    fleet.relabel("n1", "zone", "c");
    assertCordoned("n3");
    assertNoDrainRecorded();
  }

  @Test
  void aDeselectedNodeNeedsAWindowWhenItReturns() {
    start(aPolicy("p").dailyWindowFrom(START), zoneA())
        .relabel("n1", "zone", "c")
        .complete("n1", "kernel")
        .settle();
    assertFalse(fleet.view("n1").record("nw").rollout().value().disrupting());
    fleet.runToCompletion().wait(HOUR).cordon("n1", true).relabel("n1", "zone", "a").settle();
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
  }

  @Test
  void aDeselectedNodeMayBeScaledDownAgain() {
    assertTrue(fleet.nodeWright(zoneA()).settle().view("n1").marks().scaleDown().ours());
    fleet.relabel("n1", "zone", "c").complete("n1", "kernel").settle();
    assertFalse(fleet.view("n1").marks().scaleDown().ours());
  }

  @Test
  void aSuspendedJobDoesNotKeepADeselectedNodeCordoned() {
    fleet.nodeWright(zoneA()).settle().edit("nw", zoneA().paused()).settle();
    blockDrain();
    fleet.relabel("n1", "zone", "c");
    assertCordoned("n1");
    fleet.edit("nw", zoneA());
    assertCordoned("n3");
    assertEquals(List.of("n3"), fleet.nodesWithRunningJobs());
  }

  @Test
  void aDeletedNodeIsReadLiveBeforeItsJobsAndSlotAreReleased() {
    fleet.nodeWright(zoneA()).settle().deleteNode("n1").foreignJob("n1", "other");
    Decision decision = fleet.reconcile("nw");
    var gone = new Action.ConfirmGone(new TreeSet<>(Set.of("n1")));
    assertEquals(gone, decision.own().getFirst());
    List<Action> onNode = decision.nodes().getFirst().actions();
    assertEquals(gone, onNode.getFirst());
    assertEquals(2, onNode.size(), onNode::toString);
  }

  @Test
  void aRebootRestartsTheDrainTimeout() {
    blockDrain();
    fleet.settings(Fixtures.reapplying()).nodeWright(timedDrain()).settle().wait(HOUR).settle();
    assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
    fleet.reboot("n1").reconcile("nw");
    assertNoDrainRecorded();
  }

  @Test
  void aRerunAfterAReappliedRebootRebootsAgain() {
    fleet
        .settings(Fixtures.reapplying())
        .nodeWright(zoneA())
        .runToCompletion()
        .reboot("n1")
        .runToCompletion();
    assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").rebootedText());
    fleet
        .remove("n1", "nw", NodeEdit.Key.STATE)
        .settle()
        .complete("n1", "kernel")
        .settle()
        .complete("n1", "kernel")
        .settle();
    assertEquals("interrupt", fleet.running("n1", "kernel"));
  }
}
