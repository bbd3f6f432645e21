package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// A `configMap` edit reaches the ConfigMap only when no node could run it by mistake.
class ConfigDeliveryTest {

  private static final String P = "p|1.0.0";

  private final TestFleet fleet = new TestFleet().nodes("n1", "n2");

  private static Fixtures.PackageBuilder configured(String value) {
    return aPackage("p", "1.0.0").config("a", value);
  }

  private void edit(Fixtures.PackageBuilder spec) {
    fleet.edit("nw", aNodeWright("nw").with(spec));
  }

  private void assertDelivered(String value) {
    assertEquals(Map.of("a", value), fleet.settle().delivered("nw", P));
  }

  @Test
  void notWhileANodesStateIsUnreadable() {
    fleet
        .nodeWright(aNodeWright("nw").with(configured("1")))
        .runToCompletion()
        .record("n2", "nw", new NodeState.Unreadable("bad JSON"));
    edit(configured("2"));
    assertDelivered("1");
    assertTrue(
        fleet.waitMessage("", "p").contains("cannot be parsed on n2"), fleet.waitMessage("", "p"));
  }

  @Test
  void notWhileANodeIsUninstalling() {
    fleet
        .nodeWright(aNodeWright("nw").with(configured("1").uninstall(true, false)))
        .runToCompletion();
    edit(configured("1").uninstall(true, true));
    fleet.settle().ignore("n2", true);
    edit(configured("2").uninstall(true, false));
    assertDelivered("1");
    assertTrue(
        fleet.waitMessage("", "p").contains("being uninstalled on n2"), fleet.waitMessage("", "p"));
  }

  @Test
  void notWhileAWriteMayStartThePreviousEdit() {
    fleet
        .nodeWright(aNodeWright("nw").with(configured("1")))
        .settleUntil(() -> !fleet.configMaps().isEmpty());
    fleet.busy("n1", "nw").maxStarts(0);
    edit(configured("2"));
    assertDelivered("1");
    fleet.idle();
    assertDelivered("2");
  }

  @Test
  void aRebootsOwnRestartIsNoFailureThatLetsAnEditThrough() {
    fleet.nodeWright(aNodeWright("nw").with(configured("1").interrupt(Interrupt.Type.REBOOT)));
    fleet.settle().complete("n1", "p").settle().complete("n1", "p").settle();
    var crashed = new Attempt.ContainerState.Waiting("CrashLoopBackOff", "");
    fleet.interruptPod("n1", "p", 1, crashed, "").settle();
    edit(configured("2").interrupt(Interrupt.Type.REBOOT));
    assertDelivered("1");
  }

  @Test
  void aJobOfAnEarlierNodeWrightWithTheSameNameCompletesNothing() {
    fleet.nodeWright(aNodeWright("nw").with(configured("1"))).settle();
    fleet
        .owner(fleet.job("n1", "p").orElseThrow().name(), "another-uid")
        .complete("n1", "p")
        .settle();
    assertEquals("apply", fleet.running("n1", "p"));
  }

  @Test
  void aDeselectedNodeThatRanConfigDuringAnEditRunsItAgain() {
    Function<String, Fixtures.NodeWrightBuilder> spec =
        value -> aNodeWright("nw").selecting("pool", "a").with(configured(value));
    fleet
        .relabel("n1", "pool", "a")
        .relabel("n2", "pool", "a")
        .nodeWright(spec.apply("1"))
        .runNodeToCompletion("n2");
    fleet
        .complete("n1", "p")
        .settle()
        .relabel("n1", "pool", "b")
        .edit("nw", spec.apply("2"))
        .runNodeToCompletion("n2");
    assertFalse(
        configured("1").build().checksum().matches(fleet.record("n1", "nw", P).configDigest()));
    fleet.runToCompletion().edit("nw", spec.apply("1")).runToCompletion();
    assertEquals("config", fleet.relabel("n1", "pool", "a").settle().running("n1", "p"));
  }

  @Test
  void noStageStartsBeforeARestoredConfigMapIsAdopted() {
    fleet
        .restoreConfigMap("nw", PackageRef.parse(P), new TreeMap<>(Map.of("a", "1")))
        .nodeWright(aNodeWright("nw").with(configured("1")))
        .settleUntil(() -> !fleet.jobNames().isEmpty());
    assertEquals(
        fleet.nodeWright("nw").uid(),
        fleet.snapshot().configMaps().firstEntry().getValue().ownerUid());
  }

  @Test
  void notWhileAWriteMayStartARevertedEdit() {
    fleet.nodeWright(aNodeWright("nw").with(configured("1"))).runToCompletion().ignore("n2", true);
    edit(configured("2"));
    fleet.runToCompletion().ignore("n2", false).busy("n2", "nw");

    edit(configured("1"));
    assertDelivered("2");

    fleet.idle();
    assertDelivered("1");
  }
}
