package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// What happens when a node's boot ID changes, with and without `REAPPLY_ON_REBOOT`.
class RebootRulesTest {

  private static final String P = "p|1.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource("rebooting")
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> rebooting() {
    return ScenarioRow.table(
        row(
            "without REAPPLY_ON_REBOOT only the boot ID is recorded",
            () -> {
              TestFleet fleet = fleet(false).runToCompletion().reboot("n1").settle();
              assertEquals(
                  fleet.view("n1").bootId(), fleet.published("nw").nodeBootIds().get("n1"));
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(0, fleet.nodesWithRunningJobs().size());
            }),
        row(
            "a new node's first boot ID does not count as a reboot",
            () -> {
              TestFleet fleet = fleet(true).settle();
              assertEquals("boot-n1", fleet.published("nw").nodeBootIds().get("n1"));
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a failed node that starts over after a reboot keeps its slot",
            () -> {
              TestFleet fleet = fleet(true).nodes("n2");
              fleet.edit("nw", nw().budget(new Budget.Count(1))).settle();
              fleet.failAttempt("n1", "p").settle();
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
              fleet.failJob("n1", "p", "DeadlineExceeded").reboot("n1").settle();
              assertEquals("apply", fleet.running("n1", "p"));
              assertEquals("none", fleet.running("n2", "p"));
            }),
        row(
            "a reboot deletes the Jobs and records, then stores the boot ID, then starts apply",
            () -> {
              TestFleet fleet = fleet(true).runToCompletion().reboot("n1");
              fleet.reconcile("nw");
              assertTrue(fleet.jobNames().isEmpty());
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").stateText());
              assertEquals("boot-n1", fleet.published("nw").nodeBootIds().get("n1"));
              assertEquals(2, events(fleet));
              assertEquals("REBOOTED", fleet.waitReason("n1", ""));
              fleet.reconcile("nw");
              assertEquals(
                  fleet.view("n1").bootId(), fleet.published("nw").nodeBootIds().get("n1"));
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").stateText());
              assertEquals(0, events(fleet));
              fleet.settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
            }),
        row(
            "a reboot also deletes a completed Job whose result is not recorded yet",
            () -> {
              TestFleet fleet = fleet(true).settle().complete("n1", "p").reboot("n1");
              fleet.reconcile("nw");
              assertTrue(fleet.jobNames().isEmpty());
              fleet.settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "the reset completes if the operator is killed after any write",
            () ->
                IntStream.range(0, 16)
                    .forEach(
                        writes -> {
                          TestFleet fleet = fleet(true).runToCompletion().reboot("n1");
                          fleet.killAfter(writes).runToCompletion();
                          assertEquals("config/complete", fleet.at("n1", "nw", P));
                          assertEquals(
                              fleet.view("n1").bootId(),
                              fleet.published("nw").nodeBootIds().get("n1"));
                        })),
        row(
            "a rebooted node stays in its batch, and other nodes are not affected",
            () -> {
              TestFleet fleet = fleet(true).nodes("n2").settle();
              String before = fleet.job("n2", "p").orElseThrow().uid();
              fleet.reboot("n1").settle();
              assertEquals(before, fleet.job("n2", "p").orElseThrow().uid());
              assertTrue(fleet.published("nw").nodePriority().containsKey("n1"));
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "the reset waits for a running uninstall to finish",
            () -> {
              TestFleet fleet = fleet(true).edit("nw", uninstallable(false)).runToCompletion();
              fleet.edit("nw", uninstallable(true)).settle().reboot("n1").settle();
              assertEquals("uninstall/in_progress", fleet.at("n1", "nw", P));
              assertEquals("boot-n1", fleet.published("nw").nodeBootIds().get("n1"));
              fleet.runToCompletion();
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals(
                  fleet.view("n1").bootId(), fleet.published("nw").nodeBootIds().get("n1"));
            }),
        row(
            "an uninstall that reboots the node finishes before the node is tainted and reset",
            () -> {
              TestFleet fleet = fleet(true).edit("nw", rebooting(false)).runToCompletion();
              fleet.edit("nw", rebooting(true)).settle().complete("n1", "p");
              fleet.settleUntil(() -> fleet.at("n1", "nw", P).startsWith("uninstall-interrupt/"));
              fleet.settle().reboot("n1").runToCompletion();
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals(
                  fleet.view("n1").bootId(), fleet.published("nw").nodeBootIds().get("n1"));
            }),
        row(
            "the reset keeps the record of an unfinished uninstall of an old package",
            () -> {
              TestFleet fleet = fleet(true).runToCompletion();
              PackageRecord old =
                  new PackageRecord(
                      new PackageRef("gone", "0.9.0"),
                      "example/p",
                      "",
                      Stage.UNINSTALL,
                      StageState.ERRORING,
                      0,
                      false,
                      0,
                      new TreeMap<>());
              TreeMap<PackageRef, PackageRecord> entries = new TreeMap<>(fleet.entries("n1", "nw"));
              entries.put(old.ref(), old);
              fleet.record("n1", "nw", new NodeState.Known(entries)).settle();
              fleet.reboot("n1").settle();
              assertEquals("uninstall/erroring", fleet.at("n1", "nw", "gone|0.9.0"));
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              fleet.runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(
                  fleet.view("n1").bootId(), fleet.published("nw").nodeBootIds().get("n1"));
            }),
        row(
            "during a deletion a reboot reapplies nothing, and the uninstall continues",
            () -> {
              TestFleet fleet = fleet(true).edit("nw", uninstallable(false)).runToCompletion();
              fleet.delete("nw").reboot("n1").settle();
              assertEquals("uninstall/in_progress", fleet.at("n1", "nw", P));
              assertEquals("uninstall", fleet.running("n1", "p"));
            }),
        row(
            "an unreadable record is reset once it is repaired",
            () -> {
              TestFleet fleet = fleet(true).runToCompletion();
              NodeState good = fleet.view("n1").record("nw").state();
              fleet.record("n1", "nw", new NodeState.Unreadable("not JSON")).reboot("n1").settle();
              assertEquals("boot-n1", fleet.published("nw").nodeBootIds().get("n1"));
              assertFalse(fleet.jobNames().isEmpty());
              fleet.record("n1", "nw", good).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a paused NodeWright's node is reset too, and starts after unpausing",
            () -> {
              TestFleet fleet = fleet(true).runToCompletion().edit("nw", nw().paused()).settle();
              fleet.reboot("n1").settle();
              assertEquals("none", fleet.at("n1", "nw", P));
              fleet.edit("nw", nw()).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }));
  }

  private static Fixtures.NodeWrightBuilder nw() {
    return aNodeWright("nw").with(aPackage("p", "1.0.0"));
  }

  private static Fixtures.NodeWrightBuilder uninstallable(boolean apply) {
    return aNodeWright("nw").with(aPackage("p", "1.0.0").uninstall(true, apply));
  }

  private static Fixtures.NodeWrightBuilder rebooting(boolean apply) {
    return aNodeWright("nw")
        .with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT).uninstall(true, apply))
        .runtimeRequired()
        .autoTainting();
  }

  private static TestFleet fleet(boolean reapply) {
    EngineSettings s = Fixtures.settings();
    return new TestFleet()
        .settings(s.toBuilder().reapplyOnReboot(reapply).build())
        .nodes("n1")
        .nodeWright(nw());
  }

  private static int events(TestFleet fleet) {
    return (int)
        fleet.lastActions().stream()
            .filter(
                action ->
                    action instanceof Action.RecordEvent(Action.Event event)
                        && event.reason().equals("Reboot"))
            .count();
  }
}
