package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.status.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

class NotReadyTaintTest {

  private static final Taint NOT_READY =
      new Taint("node.kubernetes.io/not-ready", "", "NoSchedule");

  private final TestFleet fleet = new TestFleet().nodes("n1");

  @Test
  void anEarlierNodeWrightsRebootIsARoutineWait() {
    fleet
        .nodeWright(
            aNodeWright("first")
                .priority(1)
                .with(aPackage("kernel", "1.0.0").interrupt(Interrupt.Type.REBOOT)))
        .nodeWright(aNodeWright("later").priority(2).with(aPackage("motd", "1.0.0")));
    fleet.settle().complete("n1", "kernel").settle().complete("n1", "kernel").settle();
    fleet.taint("n1", NOT_READY).settle();
    assertEquals(Status.WAITING, fleet.status("n1", "later"));
    assertFalse(fleet.condition("later", "TaintNotTolerable").orElseThrow().holds());

    fleet.taint("n1", NOT_READY, new Taint("dedicated", "db", "NoSchedule")).settle();
    assertEquals(Status.BLOCKED, fleet.status("n1", "later"));
  }

  @Test
  void aNodeThatIsNotReadyStartsNothing() {
    fleet
        .taint("n1", NOT_READY)
        .nodeWright(aNodeWright("nw").with(aPackage("motd", "1.0.0")))
        .settle();
    assertEquals(List.of(), fleet.jobNames());
    assertEquals(
        "wait until the node is Ready, or repair it",
        fleet.findWait("n1", "").orElseThrow().remedy());
  }
}
