package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Coexistence with other controllers' nodes, pods, cordons and deletions.
class SharedClusterTest {
  private static final Taint RUNTIME_REQUIRED_TAINT = Fixtures.settings().runtimeRequiredTaint();

  private final TestFleet fleet = new TestFleet().nodes("n1");

  private static Fixtures.NodeWrightBuilder rebooting(String name) {
    return aNodeWright(name).with(aPackage("a", "1.0.0").interrupt(Interrupt.Type.REBOOT));
  }

  private static Fixtures.NodeWrightBuilder autoTainting(String name) {
    return rebooting(name).runtimeRequired().autoTainting();
  }

  private void guardedTolerantPod() {
    fleet
        .pods()
        .add(aPod("db").tolerating("", "Exists", ""))
        .guardedBy("db", "needs 1 healthy pod")
        .add(aPod("logs").daemonSet().tolerating("", "Exists", ""));
  }

  @Test
  void aTolerantPodsBudgetHoldsTheRebootAcrossARestart() {
    guardedTolerantPod();
    Instant since = fleet.nodeWright(rebooting("nw")).runToCompletion().drainStart("n1");
    assertEquals(
        "PodDisruptionBudget", fleet.condition("nw", "DrainBlocked").orElseThrow().reason());
    fleet.pods().forgetRefusals();
    assertEquals(since, fleet.wait(Duration.ofSeconds(5)).settle().drainStart("n1"));
    assertEquals(List.of("check db", "check db"), fleet.pods().calls());

    fleet.pods().unguarded("db");
    fleet
        .wait(Duration.ofSeconds(31))
        .settleUntil(() -> fleet.running("n1", "a").equals("interrupt"));
    assertTrue(fleet.events("PodsNotDrained").getLast().endsWith(": default/db"));
  }

  @Test
  void theDrainTimeoutBoundsTheWaitForATolerantPod() {
    guardedTolerantPod();
    fleet
        .nodeWright(
            rebooting("nw")
                .draining(
                    new DrainSettings(
                        false, true, true, true, Duration.ofMinutes(1), Duration.ZERO)))
        .runToCompletion();
    assertEquals(Status.ERRORING, fleet.wait(Duration.ofMinutes(2)).settle().status("n1", "nw"));
  }

  static Stream<Fixtures.NodeWrightBuilder> unaffectedByBudgets() {
    return Stream.of(
        aNodeWright("nw").with(aPackage("a", "1.0.0").restarting("cron")),
        rebooting("nw")
            .draining(new DrainSettings(true, true, true, true, Duration.ZERO, Duration.ZERO)));
  }

  @ParameterizedTest
  @MethodSource("unaffectedByBudgets")
  void serviceRestartsAndDisabledEvictionDoNotWait(Fixtures.NodeWrightBuilder spec) {
    guardedTolerantPod();
    assertEquals(Status.COMPLETE, fleet.nodeWright(spec).runToCompletion().status("n1", "nw"));
    assertEquals(List.of(), fleet.pods().calls());
  }

  @Test
  void aCordonClaimedDuringOursStays() {
    fleet
        .nodeWright(rebooting("nw"))
        .settle()
        .claimCordon("n1", "health-checker")
        .runToCompletion();
    assertEquals("cordoned", fleet.cordon("n1"));
    assertFalse(fleet.view("n1").marks().scaleDown().ours());
  }

  @Test
  void scaleDownIsPreventedFromTheCordonUntilItsLastHolderLeaves() {
    assertTrue(
        fleet
            .nodeWright(rebooting("nw"))
            .settleUntilCordoned()
            .view("n1")
            .marks()
            .scaleDown()
            .ours());
    assertTrue(
        fleet
            .cordonOf("n1", "other", true)
            .runToCompletion()
            .view("n1")
            .marks()
            .scaleDown()
            .ours());
    assertFalse(
        fleet.cordonOf("n1", "other", false).settle().view("n1").marks().scaleDown().ours());
  }

  @Test
  void aWindowsNodeIsReportedAndLeftUntouched() {
    NodeView before = fleet.node(aNode("win").label("kubernetes.io/os", "windows")).view("win");
    fleet.nodeWright(autoTainting("nw")).runToCompletion();
    assertEquals(before, fleet.view("win"));
    assertEquals(Status.COMPLETE, fleet.published("nw").status());
    assertTrue(
        fleet.condition("nw", "UnsupportedNodes").orElseThrow().message().contains(": win."));
    assertEquals("UNSUPPORTED_OS", fleet.waitReason("win", ""));
  }

  @Test
  void aForegroundDeletionUninstallsAfterTheGarbageCollectorHasFinished() {
    fleet
        .nodeWright(aNodeWright("nw").with(aPackage("a", "1.0.0").uninstall(true, false)))
        .runToCompletion();
    assertEquals(
        List.of(),
        fleet.delete("nw").deletingDependents("nw", true).settle().nodesWithRunningJobs());
    assertEquals(List.of(), fleet.loseConfigMaps().settle().configMaps());
    assertEquals("uninstall", fleet.deletingDependents("nw", false).settle().running("n1", "a"));
  }

  @Test
  void ourTaintIsRemovedWithTheLastNodeWrightThatNeedsIt() {
    fleet
        .nodeWright(autoTainting("x"))
        .nodeWright(autoTainting("y"))
        .nodeWright(autoTainting("z"))
        .settle();
    assertEquals(List.of(RUNTIME_REQUIRED_TAINT), fleet.delete("x").settle().view("n1").taints());
    assertEquals(List.of(), fleet.delete("y").delete("z").settle().view("n1").taints());
  }

  static Stream<Fixtures.NodeWrightBuilder> editsThatEndTheNeedForTheTaint() {
    return Stream.of(rebooting("nw"), autoTainting("nw").selecting("gpu", "yes"));
  }

  @ParameterizedTest
  @MethodSource("editsThatEndTheNeedForTheTaint")
  void ourTaintIsRemovedWhenAnEditEndsTheNeed(Fixtures.NodeWrightBuilder edited) {
    assertEquals(
        List.of(),
        fleet
            .nodeWright(autoTainting("nw"))
            .settle()
            .edit("nw", edited)
            .runToCompletion()
            .view("n1")
            .taints());
  }

  @Test
  void aTaintThatTheNodeRegisteredWithStays() {
    fleet
        .taint("n1", RUNTIME_REQUIRED_TAINT)
        .nodeWright(autoTainting("nw"))
        .settle()
        .delete("nw")
        .settle();
    assertEquals(List.of(RUNTIME_REQUIRED_TAINT), fleet.view("n1").taints());
  }
}
