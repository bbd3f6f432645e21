package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.nodewright.engine.revision.RolloutSettings.OnFailure;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.NodeTeardown;
import io.nodewright.engine.snapshot.NodeTimes;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Taints that a node gets after its change began.
class LateTaintsTest extends RevisionFixture {
  private static final Taint NETWORK =
      new Taint("node.kubernetes.io/network-unavailable", "", "NoSchedule");
  private static final Taint OTHER = new Taint("node.cilium.io/agent-not-ready", "", "NoSchedule");
  private static final Duration PAST_GRACE = Duration.ofMinutes(11);

  private static Fixtures.NodeWrightBuilder version(int number, boolean reboots) {
    return spec(reboots ? app(number + ".0.0") : live("v" + number)).onFailure(OnFailure.ROLLBACK);
  }

  private void taintCanary(Taint taint, boolean reboots) {
    install(version(1, reboots));
    edit(version(2, reboots)).taint("n1", taint).runToCompletion();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConditionTaintFailsTheNodeAndDoesNotBlockItsRollback(boolean reboots) {
    taintCanary(NETWORK, reboots);
    assertEquals("", message("RolledBack"));

    fleet.wait(PAST_GRACE).runToCompletion();

    assertSays("RolledBack", "was rolled back");
    assertEquals(List.of("n1"), reached());
    assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherTaintStallsTheRolloutAndCanBeUndone(boolean reboots) {
    taintCanary(OTHER, reboots);

    fleet.wait(PAST_GRACE).runToCompletion();

    assertEquals(List.of("n1"), reached());
    assertEquals("", message("RolledBack"));
    assertSays("Stalled", OTHER.key());
    assertEquals(
        Status.COMPLETE, undo(version(1, reboots)).runToCompletion().published("nw").status());
    assertEquals(List.of("n1"), reached());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTaintThatGoesAfterAMinuteOnlyDelaysEachNode(boolean reboots) {
    install(version(1, reboots));
    edit(version(2, reboots));
    for (String node : List.of("n1", "n2", "n3", "n4")) {
      fleet.taint(node, NETWORK).runToCompletion().wait(Duration.ofMinutes(1)).settle();
      assertEquals(node, reached().getLast());
      assertEquals("", message("Stalled"));
      assertNotEquals(Status.COMPLETE, fleet.published("nw").status());
      fleet.taint(node).settle().runNodeToCompletion(node);
    }

    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
  }

  @Test
  void aTaintThatLastsThroughALongRebootIsNoFailure() {
    install(version(1, true));
    edit(version(2, true)).complete("n1", "app").settle().complete("n1", "app").settle();

    fleet
        .taint("n1", NETWORK)
        .wait(PAST_GRACE)
        .settle()
        .runToCompletion()
        .taint("n1")
        .runToCompletion();

    assertEquals(Status.COMPLETE, fleet.published("nw").status());
  }

  @Test
  void aRemovalHoldsNothing() {
    taintCanary(new Taint("karpenter.sh/disrupted", "", "NoSchedule"), false);

    assertEquals(List.of("n1", "n2", "n3", "n4"), reached());
  }

  @Test
  void aTaintFromBeforeTheChangeOnlyBlocksItsOwnNode() {
    install(version(1, true));
    fleet.taint("n1", NETWORK);

    edit(version(2, true)).runToCompletion().wait(PAST_GRACE).runToCompletion();

    assertEquals(List.of("n2", "n3", "n4"), reached());
    assertEquals("", message("RolledBack"));
  }

  @Test
  void aScaleDownDoesNotExcuseAnEarlierTaint() {
    taintCanary(NETWORK, false);

    fleet
        .taint("n1", NETWORK, new Taint("karpenter.sh/disrupted", "", "NoSchedule"))
        .runToCompletion();
    fleet.deleteNode("n1").runToCompletion();

    assertEquals(List.of("n1"), reached());
  }

  @Test
  void aScaleDownDoesNotEndAStall() {
    taintCanary(OTHER, false);
    fleet.wait(PAST_GRACE).settle();

    fleet
        .taint("n1", OTHER, new Taint("karpenter.sh/disrupted", "", "NoSchedule"))
        .runToCompletion();
    fleet.deleteNode("n1").runToCompletion();

    assertEquals(List.of("n1"), reached());
  }

  @Test
  void theGracePeriodBeginsWithTheConditionTaint() {
    taintCanary(OTHER, false);
    fleet.wait(PAST_GRACE).settle();
    NodeTimes times =
        new NodeTimes(
            Instant.EPOCH, Instant.EPOCH, new TreeMap<>(Map.of(NETWORK.key(), fleet.now())));

    fleet
        .taint("n1", NETWORK)
        .change(
            "n1", view -> view.toBuilder().teardown(NodeTeardown.NONE.withTimes(times)).build());

    fleet.wait(Duration.ofMinutes(9)).runToCompletion();
    assertEquals("", message("RolledBack"));
    fleet.wait(Duration.ofMinutes(2)).runToCompletion();
    assertSays("RolledBack", NETWORK.key());
  }
}
