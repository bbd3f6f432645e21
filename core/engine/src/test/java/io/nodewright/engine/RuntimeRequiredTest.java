package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.TaintTolerance;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Adding and removing the runtime-required taint, the optional cordon after it, and the effect of
/// reboots.
class RuntimeRequiredTest {

  private static final Taint TAINT = Fixtures.settings().runtimeRequiredTaint();
  private static final Taint LEGACY = TaintTolerance.LEGACY_RUNTIME_REQUIRED;
  private static final Taint FOREIGN = new Taint("gpu", "yes", "NoSchedule");
  private static final String P = "p|1.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource({"removal", "newNodes", "cordon", "reboots"})
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anIgnoredNodeIsTaintedOnlyWhenItsLabelGoes(boolean rebooted) {
    TestFleet fleet = new TestFleet().settings(reapply(true)).nodes("n1");
    fleet.nodeWright(nw().autoTainting()).nodeWright(plain());
    if (rebooted) {
      fleet.runToCompletion().reboot("n1");
    }

    fleet.ignore("n1", true).settle().reconcile("nw");
    assertEquals(List.of(), fleet.view("n1").taints());
    assertEquals("IGNORED", fleet.waitReason("n1", ""));
    assertTrue(fleet.published("nw").trueCondition("NodesIgnored").isPresent());

    assertEquals(List.of(TAINT), fleet.ignore("n1", false).settle().view("n1").taints());
    assertEquals(List.of(), fleet.runToCompletion().view("n1").taints());
  }

  static Stream<Arguments> removal() {
    return ScenarioRow.table(
        row(
            "a node loses the taint when it completes, regardless of other nodes",
            () -> {
              TestFleet fleet = tainted("n1", "n2").nodeWright(nw()).settle();
              fleet.runNodeToCompletion("n1");
              assertEquals(List.of(), fleet.view("n1").taints());
              assertEquals(List.of(TAINT), fleet.view("n2").taints());
            }),
        row(
            "the taint stays while one of two NodeWrights is incomplete, and the wait reason names it",
            () -> {
              TestFleet fleet =
                  tainted("n1").nodeWright(nw()).nodeWright(other().paused()).runToCompletion();
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
              fleet.reconcile("nw");
              assertTrue(
                  fleet.last().verdicts().stream()
                      .anyMatch(
                          v -> v.message().equals("keeps the runtime-required taint for other")));
              fleet.edit("other", other()).runToCompletion();
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "a paused NodeWright keeps the taint even on a complete node",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(nw()).runToCompletion().taint("n1", TAINT);
              fleet.edit("nw", nw().paused()).settle();
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
              fleet.edit("nw", nw()).settle();
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "a disabled NodeWright is ignored, but the taint stays if no other one requires it",
            () -> {
              TestFleet fleet =
                  tainted("n1").nodeWright(nw().disabled()).nodeWright(plain()).runToCompletion();
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
              fleet.nodeWright(other()).runToCompletion();
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "the legacy taint is tolerated and removed on completion, and no new taint is added",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").taint("n1", LEGACY);
              fleet.nodeWright(nw().autoTainting()).settle();
              assertEquals(List.of(LEGACY), fleet.view("n1").taints());
              assertEquals("apply", fleet.running("n1", "p"));
              fleet.runToCompletion();
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "both taints are removed in one write, and other taints stay",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(nw().autoTainting()).runToCompletion();
              fleet.taint("n1", LEGACY, FOREIGN, TAINT).reconcile("nw");
              assertEquals(List.of(FOREIGN), fleet.view("n1").taints());
            }),
        row(
            "a taint with another key, value or effect is never removed",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw()).runToCompletion();
              Taint value = new Taint(TAINT.key(), "other", TAINT.effect());
              Taint effect = new Taint(TAINT.key(), TAINT.value(), "NoExecute");
              fleet.taint("n1", FOREIGN, value, effect).settle();
              assertEquals(List.of(FOREIGN, value, effect), fleet.view("n1").taints());
            }),
        row(
            "the taint stays if no runtime-required NodeWright selects the node",
            () -> {
              TestFleet fleet =
                  tainted("n1")
                      .nodeWright(nw().selecting("gpu", "yes"))
                      .nodeWright(plain())
                      .runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "plain"));
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
            }),
        row(
            "the taint is removed once the incomplete NodeWright is deleted",
            () -> {
              TestFleet fleet =
                  tainted("n1").nodeWright(nw()).nodeWright(other().paused()).runToCompletion();
              fleet.delete("other");
              fleet.reconcile("nw");
              assertEquals(
                  List.of(TAINT), fleet.view("n1").taints()); // the deleted NodeWright still exists
              fleet.settle();
              assertFalse(fleet.exists("other"));
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "the taint stays if every NodeWright is deleted",
            () -> {
              TestFleet fleet = tainted("n1").nodeWright(nw()).settle();
              fleet.delete("nw").runToCompletion();
              assertFalse(fleet.exists("nw"));
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
            }));
  }

  static Stream<Arguments> newNodes() {
    return ScenarioRow.table(
        row(
            "a new node is tainted and annotated in one write, before anything else",
            () -> {
              TestFleet fleet = new TestFleet().nodeWright(nw().autoTainting()).settle();
              fleet.nodeWright(plain()).settle().nodes("n1");
              fleet.reconcile("plain");
              assertTrue(fleet.view("n1").untouched());
              fleet.reconcile("nw");
              assertEquals(
                  List.of("Node: runtime-required taint applied"), fleet.events("Tainted"));
              assertInstanceOf(
                  Action.TaintNode.class, fleet.last().nodes().getFirst().actions().getFirst());
              assertEquals("WAITS_FOR_TAINT", fleet.waitReason("n1", ""));
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
              assertEquals(NodeRecord.NONE, fleet.view("n1").record("nw"));
              fleet.runToCompletion();
              assertEquals(List.of(), fleet.view("n1").taints());
              assertEquals("config/complete", fleet.at("n1", "nw", P));
            }),
        row(
            "a paused NodeWright taints new nodes, but a disabled one does not",
            () -> {
              assertEquals(
                  List.of(TAINT),
                  taintsOfNewNode(new TestFleet().nodeWright(nw().autoTainting().paused())));
              assertEquals(
                  List.of(),
                  taintsOfNewNode(new TestFleet().nodeWright(nw().autoTainting().disabled())));
            }),
        row(
            "a node that has any of the operator's annotations is not new",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(plain()).runToCompletion();
              fleet.nodeWright(nw().autoTainting()).settle();
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "a node whose taint is rejected is not counted in the status, and the taint is retried",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .denyTaints(true)
                      .nodeWright(plain().selecting("old", "yes").priority(300));
              fleet.nodeWright(nw().autoTainting().sequencing(Sequencing.ALL));
              for (int i = 0; i < 6; i++) {
                fleet.reconcile("nw");
                fleet.reconcile("plain");
              }
              assertEquals(Status.IN_PROGRESS, fleet.published("nw").status());
              assertEquals(0, fleet.published("nw").nodeStatus().size());
              assertTrue(fleet.view("n1").untouched());
              assertFalse(fleet.reconcile("nw").nodes().isEmpty()); // retried in every reconcile
              fleet.node(aNode("n2").label("old", "yes"));
              fleet.denyTaints(false).settle();
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
            }),
        row(
            "a node is not tainted again after a reset",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(nw().autoTainting()).runToCompletion();
              fleet.reset("n1", "nw").settle();
              assertEquals(List.of(), fleet.view("n1").taints());
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "without runtimeRequired nothing is tainted",
            () ->
                assertEquals(
                    List.of(),
                    taintsOfNewNode(new TestFleet().nodeWright(plain().autoTainting())))),
        row(
            "a new node that two NodeWrights select is tainted once",
            () -> {
              TestFleet fleet = new TestFleet().nodeWright(nw().autoTainting());
              fleet.nodeWright(other().autoTainting()).settle().nodes("n1");
              fleet.reconcile("other"); // only the first NodeWright in order adds the taint
              assertEquals(List.of(), fleet.view("n1").taints());
              fleet.settle();
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
            }));
  }

  static Stream<Arguments> cordon() {
    return ScenarioRow.table(
        row(
            "with runtimeRequiredCordonAfter the node is cordoned when the taint is removed",
            () -> {
              TestFleet fleet =
                  tainted("n1")
                      .nodeWright(nw().cordoningAfter())
                      .nodeWright(other())
                      .runToCompletion();
              assertEquals(List.of(), fleet.view("n1").taints());
              assertTrue(fleet.view("n1").unschedulable());
              assertTrue(fleet.view("n1").persistentCordon());
            }),
        row(
            "releasing the interrupt's cordon does not undo runtimeRequiredCordonAfter",
            () -> {
              TestFleet fleet =
                  tainted("n1").nodeWright(rebooting().cordoningAfter()).runToCompletion();
              assertEquals(List.of(), fleet.view("n1").taints());
              assertEquals("cordoned", fleet.cordon("n1"));
              assertTrue(fleet.view("n1").persistentCordon());
            }),
        row(
            "runtimeRequiredCordonAfter has no effect without the taint or without runtimeRequired",
            () -> {
              TestFleet untainted =
                  new TestFleet().nodes("n1").nodeWright(nw().cordoningAfter()).runToCompletion();
              assertFalse(untainted.view("n1").unschedulable());
              TestFleet notRequired =
                  tainted("n1")
                      .nodeWright(nw())
                      .nodeWright(plain().cordoningAfter())
                      .runToCompletion();
              assertFalse(notRequired.view("n1").unschedulable());
            }),
        row(
            "after a user uncordons the node, the annotation is removed and it is not cordoned again",
            () -> {
              TestFleet fleet = tainted("n1").nodeWright(nw().cordoningAfter()).runToCompletion();
              fleet.cordon("n1", false).settle();
              assertFalse(fleet.view("n1").persistentCordon());
              assertFalse(fleet.view("n1").unschedulable());
            }));
  }

  static Stream<Arguments> reboots() {
    return ScenarioRow.table(
        row(
            "without REAPPLY_ON_REBOOT a reboot resets nothing",
            () -> {
              TestFleet fleet = done(false).reboot("n1").settle();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "a reboot removes the records, keeps the cordon and stores the boot ID last",
            () -> {
              TestFleet fleet = done(true).cordonOf("n1", "nw", true).reboot("n1");
              fleet.edit("nw", nw());
              fleet.reconcile("nw");
              assertEquals("boot-n1", fleet.published("nw").nodeBootIds().get("n1"));
              assertEquals("none", fleet.at("n1", "nw", P));
              assertTrue(fleet.view("n1").record("nw").cordons());
              fleet.settle();
              assertEquals(
                  fleet.view("n1").bootId(), fleet.published("nw").nodeBootIds().get("n1"));
            }),
        row(
            "a lost reset is repeated before the boot ID is stored",
            () -> {
              TestFleet fleet = done(true).edit("nw", nw()).settle().reboot("n1").killAfter(0);
              fleet.reconcile("nw");
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals("boot-n1", fleet.published("nw").nodeBootIds().get("n1"));
              fleet.settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "the taint is restored before the reset and removed after the rerun",
            () -> {
              TestFleet fleet = done(true).reboot("n1");
              fleet.reconcile("nw");
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              fleet.reconcile("nw");
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
              fleet.settle();
              assertEquals(List.of(TAINT), fleet.view("n1").taints());
              fleet.runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "if the taint is rejected after a reboot, the node keeps its record and slot and starts nothing",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .settings(reapply(true))
                      .nodes("n1")
                      .nodeWright(nw().autoTainting())
                      .nodeWright(plain().priority(300))
                      .settle();
              fleet.taint("n1").complete("n1", "p").denyTaints(true).reboot("n1");
              for (int i = 0; i < 6; i++) {
                fleet.reconcile("nw");
                fleet.reconcile("plain");
              }
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("boot-n1", fleet.published("nw").nodeBootIds().get("n1"));
              assertTrue(fleet.published("nw").nodePriority().containsKey("n1"));
              assertEquals(0, fleet.nodesWithRunningJobs().size());
              fleet.reconcile("nw");
              assertEquals("WAITS_FOR_TAINT", fleet.waitReason("n1", ""));
              fleet.denyTaints(false).runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(List.of(), fleet.view("n1").taints());
            }),
        row(
            "a node's first boot ID is stored and resets nothing",
            () -> {
              TestFleet fleet = done(true);
              assertEquals("boot-n1", fleet.published("nw").nodeBootIds().get("n1"));
              assertEquals("config/complete", fleet.at("n1", "nw", P));
            }),
        row(
            "when a package's own reboot causes a reapply, the node is not rebooted again",
            () -> {
              TestFleet fleet =
                  new TestFleet().settings(reapply(true)).nodes("n1").nodeWright(rebooting());
              runUntilReboot(fleet);
              fleet.reboot("n1").settle();

              fleet.complete("n1", "p").settle(); // apply
              fleet.complete("n1", "p"); // config
              fleet.settleUntil(() -> !fleet.events("RebootSkipped").isEmpty());
              assertEquals(
                  "Node: [nw] node already rebooted for p",
                  fleet.events("RebootSkipped").getFirst());
              fleet.runToCompletion();
              assertEquals("post-interrupt/complete", fleet.at("n1", "nw", P));
              assertTrue(fleet.jobs().stream().noneMatch(job -> job.key().stage().isInterrupt()));
            }),
        row(
            "a later config change reboots the node again",
            () -> {
              TestFleet fleet =
                  new TestFleet().settings(reapply(true)).nodes("n1").nodeWright(rebooting());
              runUntilReboot(fleet);
              fleet.reboot("n1").settle();
              fleet
                  .runToCompletion()
                  .edit(
                      "nw",
                      rebooting()
                          .with(
                              aPackage("p", "1.0.0")
                                  .config("a", "1")
                                  .configInterrupt("a", Interrupt.Type.REBOOT)));
              runUntilReboot(fleet);
              assertEquals("interrupt/in_progress", fleet.at("n1", "nw", P));
            }));
  }

  private static void runUntilReboot(TestFleet fleet) {
    for (int i = 0; i < 20; i++) {
      fleet.settle();
      if (fleet.at("n1", "nw", P).startsWith("interrupt/")) {
        return;
      }
      fleet.complete("n1", "p");
    }
    throw new AssertionError("no interrupt");
  }

  private static TestFleet done(boolean reapply) {
    return new TestFleet()
        .settings(reapply(reapply))
        .nodes("n1")
        .nodeWright(nw().autoTainting())
        .runToCompletion();
  }

  private static List<Taint> taintsOfNewNode(TestFleet fleet) {
    return fleet.nodes("n1").settle().view("n1").taints();
  }

  private static TestFleet tainted(String... nodes) {
    TestFleet fleet = new TestFleet();
    for (String name : nodes) {
      fleet.node(aNode(name).taint(TAINT.key(), TAINT.value(), TAINT.effect()));
    }
    return fleet;
  }

  private static Fixtures.NodeWrightBuilder nw() {
    return aNodeWright("nw").with(aPackage("p", "1.0.0")).runtimeRequired();
  }

  private static Fixtures.NodeWrightBuilder rebooting() {
    return aNodeWright("nw")
        .with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT))
        .runtimeRequired();
  }

  private static Fixtures.NodeWrightBuilder other() {
    return aNodeWright("other").with(aPackage("q", "1.0.0")).runtimeRequired();
  }

  private static Fixtures.NodeWrightBuilder plain() {
    return aNodeWright("plain").with(aPackage("r", "1.0.0"));
  }

  private static EngineSettings reapply(boolean reapply) {
    EngineSettings s = Fixtures.settings();
    return s.toBuilder().reapplyOnReboot(reapply).build();
  }
}
