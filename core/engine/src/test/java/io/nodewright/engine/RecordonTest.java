package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What happens when someone else lifts the operator's cordon.
class RecordonTest extends MaintenancePolicyFixture {

  private void reachPostInterrupt() {
    for (int stage = 0; stage < 3; stage++) {
      fleet.complete("n1", "kernel").settle();
    }
    assertEquals("post-interrupt", fleet.running("n1", "kernel"));
  }

  @Test
  void aNodeThatFailsUnderSomeoneElsesCordonKeepsItsSlot() {
    fleet.cordon("n1", true).nodeWright(oneByOne()).settle();
    fleet.failAttempt("n1", "kernel").failJob("n1", "kernel", "BackoffLimitExceeded").settle();

    fleet.cordon("n1", false);

    assertCordoned("n1");
  }

  @Test
  void aDeselectedNodeThatFailedUnderSomeoneElsesCordonStaysUncordoned() {
    fleet.relabel("n1", "pool", "a").relabel("n2", "pool", "a").cordon("n1", true);
    fleet.nodeWright(oneByOne().selecting("pool", "a")).settle();
    fleet.failAttempt("n1", "kernel").failJob("n1", "kernel", "BackoffLimitExceeded").settle();

    fleet.relabel("n1", "pool", "b").settle().cordon("n1", false);

    assertCordoned("n2");
  }

  @Test
  void theCordonComesBackDuringPostInterrupt() {
    fleet.nodeWright(oneByOne()).settle();
    reachPostInterrupt();

    fleet.claimCordon("n1", "driver-manager").cordon("n1", false).reconcile("nw");

    assertTrue(fleet.view("n1").unschedulable());
    String warning = fleet.lastActions().toString();
    assertTrue(warning.contains("by field manager driver-manager, and is cordoned again"), warning);
    assertTrue(warning.contains("kubectl nodewright node ignore n1"), warning);
  }

  @Test
  void theCordonComesBackUntilTheHealthChecksPass() {
    fleet.health("p", FAILING);
    start(aPolicy("p").nodeCheck("gpus").uncordonAfterHealthy(), oneByOne())
        .runNodeToCompletion("n1")
        .reboot("n1");

    fleet.cordon("n1", false).settle();
    assertTrue(fleet.view("n1").unschedulable());

    fleet.health("p", HealthFacts.PASSING).settle();
    assertFalse(fleet.view("n1").unschedulable());
  }

  @Test
  void aRebootThatOutlastsItsWindowKeepsTheCordon() {
    start(aPolicy("p").dailyWindowFrom(START), oneByOne());
    fleet.complete("n1", "kernel").settle().complete("n1", "kernel").settle().wait(HOUR).settle();

    fleet.cordon("n1", false).settle();

    assertTrue(fleet.view("n1").unschedulable());
  }

  @Test
  void aPauseKeepsTheProtection() {
    fleet.nodeWright(oneByOne()).settle().edit("nw", oneByOne().paused()).settle();

    assertTrue(fleet.cordon("n1", false).settle().view("n1").unschedulable());
  }

  @Test
  void ignoringTheNodeTakesItBack() {
    fleet.nodeWright(oneByOne()).settle().ignore("n1", true).settle();

    assertFalse(fleet.cordon("n1", false).settle().view("n1").unschedulable());
  }

  @Test
  void aPausedNodeKeepsItsCordonAfterTheWindowAndFinishes() {
    start(aPolicy("p").dailyWindowFrom(START), oneByOne()).complete("n1", "kernel").settle();
    fleet.edit("nw", oneByOne().paused()).settle().wait(HOUR).settle();

    assertTrue(fleet.cordon("n1", false).settle().view("n1").unschedulable());

    assertEquals(
        Status.COMPLETE, fleet.edit("nw", oneByOne()).runToCompletion().status("n1", "nw"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeThatWasTakenBackIsNotCordonedBeyondTheBudget(boolean underAPolicy) {
    if (underAPolicy) {
      fleet.maintenance(aPolicy("p").build());
    }
    fleet.nodeWright(oneByOne()).settle();
    reachPostInterrupt();
    fleet.ignore("n1", true).settle().cordon("n1", false).settle().wait(MINUTE).settle();

    fleet.ignore("n1", false).settle();

    assertTrue(fleet.view("n2").unschedulable());
    assertFalse(fleet.view("n1").unschedulable());
  }

  @Test
  void aControllerThatKeepsUncordoningIsReportedAndCostsNoMoreEvictions() {
    fleet.pods().add(aPod("db")).guardedBy("db", "needs 1 healthy pod");
    fleet.nodeWright(oneByOne()).settle();
    for (int i = 0; i < 4; i++) {
      fleet.cordon("n1", false).settle();
    }
    fleet.pods().add(aPod("web")).calls();
    int restores = 0;

    for (int i = 0; i < 360; i++) {
      restores += fleet.wait(Duration.ofSeconds(10)).settle().view("n1").unschedulable() ? 1 : 0;
      assertHeld("CordonLifted on n1");
      fleet.cordon("n1", false);
    }

    assertTrue(restores >= 12 && restores <= 18, restores + " in an hour");
    assertEquals(List.of(), fleet.pods().calls());
    fleet.wait(Duration.ofMinutes(5)).settle().wait(Duration.ofMinutes(5)).settle();
    assertTrue(fleet.pods().calls().contains("evict web"));
  }

  @Test
  void workUnderSomeoneElsesCordonIsProtectedToo() {
    fleet.cordon("n1", true).health("p", FAILING);
    start(aPolicy("p").nodeCheck("gpus").uncordonAfterHealthy(), oneByOne())
        .runNodeToCompletion("n1")
        .reboot("n1")
        .settle();

    assertEquals("cordoned by nw", fleet.cordon("n1", false).settle().cordon("n1"));

    assertFalse(fleet.health("p", HealthFacts.PASSING).settle().view("n1").unschedulable());
  }
}
