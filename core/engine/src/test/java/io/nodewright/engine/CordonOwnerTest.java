package io.nodewright.engine;

import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.revision.RolloutSettings.OnFailure;
import io.nodewright.engine.status.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every path to an uncordon obeys the same holds.
class CordonOwnerTest extends RevisionFixture {
  private static Fixtures.NodeWrightBuilder pool() {
    return spec(app("1.0.0")).selecting("pool", "a");
  }

  private TestFleet start(Fixtures.NodeWrightBuilder spec) {
    return fleet.relabel("n1", "pool", "a").relabel("n2", "pool", "a").nodeWright(spec).settle();
  }

  private boolean cordoned() {
    return fleet.settle().view("n1").unschedulable();
  }

  private void hold(String kind) {
    switch (kind) {
      case "ignore" -> fleet.ignore("n1", true);
      case "pause" -> edit(pool().paused());
      case "disable" -> edit(pool().disabled());
      default -> fleet.quarantine("n1", true);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ignore", "pause", "disable", "quarantine"})
  void aDeselectedNodeStaysCordonedUntilItsHoldEnds(String kind) {
    start(pool());
    fail("n1");
    hold(kind);

    fleet.relabel("n1", "pool", "b");
    assertTrue(cordoned());

    edit(pool()).ignore("n1", false).quarantine("n1", false);
    assertFalse(cordoned());
  }

  @ParameterizedTest
  @CsvSource({"STOP, true", "STOP, false", "ROLLBACK, true", "ROLLBACK, false"})
  void aFailedNodeThatLeavesStaysCordonedUntilAPersonActs(OnFailure onFailure, boolean failsFirst) {
    start(pool().onFailure(onFailure)).runToCompletion();
    edit(spec(app("2.0.0")).selecting("pool", "a").onFailure(onFailure));
    if (failsFirst) {
      fleet
          .failAttempt("n1", "app")
          .failJob("n1", "app", "BackoffLimitExceeded")
          .relabel("n1", "pool", "b");
    } else {
      fleet.relabel("n1", "pool", "b").settle();
      fail("n1");
    }

    fleet.settle().deleteJob("nw-app-2.0.0-upgrade-n1").loseStatus("nw").restartOperator();
    assertTrue(cordoned());
    assertSays("NodesHeld", "kubectl uncordon n1");

    fleet.cordon("n1", false);
    assertFalse(cordoned());
    assertFalse(fleet.view("n1").record("nw").cordons());
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "disable"})
  void aHeldNodeWrightDoesNotCordonAnUnchangedHostAgain(String kind) {
    fleet.pods().add(aPod("db")).guardedBy("db", "needs 1 healthy pod");
    start(pool());
    hold(kind);

    fleet.cordon("n1", false);
    assertFalse(cordoned());

    edit(pool());
    assertTrue(cordoned());
  }

  @Test
  void aFinishedNodeIsReleasedWhenItsQuarantineEnds() {
    start(pool()).quarantine("n1", true).runToCompletion();
    assertEquals(List.of("n1"), fleet.cordoned());
    assertSays("NodesHeld", "NVSentinel");

    fleet.quarantine("n1", false).runToCompletion();

    assertEquals(List.of(), fleet.cordoned());
    assertEquals(Status.COMPLETE, fleet.published("nw").status());
  }

  @Test
  void aDeletionFinishesAndLeavesTheQuarantine() {
    start(pool()).quarantine("n1", true).runToCompletion().delete("nw").runToCompletion();

    assertFalse(fleet.exists("nw"));
    assertTrue(cordoned());
  }

  @Test
  void aQuarantinedNodeDoesNotKeepOthersFromUninstalling() {
    start(pool()).runToCompletion().delete("nw").settle().quarantine("n1", true).runToCompletion();

    assertFalse(fleet.exists("nw"));
    assertTrue(cordoned());
  }

  @Test
  void aNodeThatLeavesDuringItsRebootReportsThatRebootOnce() {
    start(pool()).complete("n1", "app").settle().complete("n1", "app").settle();
    long before = interruptsReported();

    fleet.relabel("n1", "pool", "b");

    assertTrue(cordoned());
    assertTrue(before > 0);
    assertEquals(before, interruptsReported());
  }

  private long interruptsReported() {
    return fleet.allActions().stream()
        .filter(
            action ->
                action instanceof Action.RecordEvent recorded
                    && recorded.event().action().equals("InterruptStarted"))
        .count();
  }
}
