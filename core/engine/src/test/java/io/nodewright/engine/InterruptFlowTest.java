package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Interrupt Jobs: the normal flow, merging the interrupts of several packages, recovery and
/// uninstalls. In a merged interrupt, the Job is named after the leading package, and the others
/// are `skipped`. [FailingInterruptTest] covers failures.
class InterruptFlowTest {

  private static final String A = "a|1.0.0";
  private static final String B = "b|1.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource({"flow", "merging", "stragglers", "repairs", "config", "uninstalling"})
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> flow() {
    return ScenarioRow.table(
        row(
            "the interrupt Job runs after config, and interruptPending stays set meanwhile",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a"));
              assertEquals("interrupt/in_progress", fleet.at("n1", "nw", A));
              assertTrue(fleet.record("n1", "nw", A).interruptPending());
              InterruptJob job = fleet.interruptJob("n1", "a").orElseThrow();
              assertEquals(Interrupt.Type.REBOOT, job.interrupt().type());
              assertEquals(-1, job.allowance());
            }),
        row(
            "a completed interrupt clears interruptPending",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a")).complete("n1", "a");
              fleet.recordResults("nw");
              assertEquals("interrupt/complete", fleet.at("n1", "nw", A));
              assertFalse(fleet.record("n1", "nw", A).interruptPending());
              assertEquals(
                  List.of("Node: [nw] reboot complete", "NodeWright: [nw] reboot complete"),
                  fleet.events("InterruptCompleted"));
            }),
        row(
            "post-interrupt completes the node, which is then uncordoned",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a")).complete("n1", "a").settle();
              assertEquals("post-interrupt", fleet.running("n1", "a"));
              fleet.runToCompletion();
              assertEquals("post-interrupt/complete", fleet.at("n1", "nw", A));
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
              assertEquals("schedulable", fleet.cordon("n1"));
            }),
        row(
            "a reconcile after completion writes nothing",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a"), services("b", "cron")).runToCompletion();
              assertTrue(fleet.reconcile("nw").quiet());
            }),
        row(
            "the start of an interrupt is reported once, with the Job's name",
            () -> {
              TestFleet fleet = readyForInterrupt(reboot("a"), services("b", "cron"));
              fleet.settleUntil(() -> !fleet.events("InterruptStarted").isEmpty());
              assertEquals(
                  "Node: [nw] reboot for packages a, b (Job nw-interrupt-reboot-n1)",
                  fleet.events("InterruptStarted").getFirst());
              fleet.reconcile("nw");
              assertEquals(List.of(), fleet.events("InterruptStarted"));
            }),
        row(
            "a node that is not ready during its reboot keeps its slot",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a"));
              fleet.taint(
                  "n1",
                  new io.nodewright.engine.rollout.Taint(
                      "node.kubernetes.io/not-ready", "", "NoExecute"));
              fleet.settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "editing only the service list does not replace the Job",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"));
              String before = fleet.job("n1", "a").orElseThrow().uid();
              fleet.edit("nw", aNodeWright("nw").with(services("a", "ssh"))).settle();
              assertEquals(before, fleet.job("n1", "a").orElseThrow().uid());
            }),
        row(
            "a service interrupt Job records its restart allowance",
            () ->
                assertEquals(
                    3,
                    atInterrupt(services("a", "cron"))
                        .job("n1", "a")
                        .orElseThrow()
                        .restartAllowance())),
        row(
            "pausing suspends the interrupt Job and unpausing resumes it",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a"));
              fleet.edit("nw", aNodeWright("nw").with(reboot("a")).paused()).settle();
              assertTrue(fleet.job("n1", "a").orElseThrow().suspended());
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              fleet.edit("nw", aNodeWright("nw").with(reboot("a"))).settle();
              assertFalse(fleet.job("n1", "a").orElseThrow().suspended());
            }),
        row(
            "after a pause the node is drained again before the interrupt resumes",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a"));
              fleet.edit("nw", aNodeWright("nw").with(reboot("a")).paused()).settle();
              fleet.cordon("n1", false).pods().add(aPod("back"));
              fleet.pods().calls();
              fleet.edit("nw", aNodeWright("nw").with(reboot("a"))).settle();
              assertTrue(fleet.job("n1", "a").orElseThrow().suspended());
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals(List.of("evict back"), fleet.pods().calls());
              assertEquals("DRAINING", fleet.waitReason("n1", "a"));
              fleet.pods().gone("back");
              fleet.settle();
              assertFalse(fleet.job("n1", "a").orElseThrow().suspended());
            }),
        row(
            "no other stage starts while a resumed interrupt is running",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a"));
              fleet
                  .edit(
                      "nw",
                      aNodeWright("nw").with(reboot("a")).with(aPackage("b", "1.0.0")).paused())
                  .settle(); // creates the ConfigMap of b
              fleet.edit("nw", aNodeWright("nw").with(reboot("a")).with(aPackage("b", "1.0.0")));
              fleet.settle();
              assertFalse(fleet.job("n1", "a").orElseThrow().suspended());
              assertEquals("none", fleet.running("n1", "b"));
              fleet.complete("n1", "a").settle();
              assertEquals("apply", fleet.running("n1", "b"));
            }));
  }

  static Stream<Arguments> merging() {
    return ScenarioRow.table(
        row(
            "two service interrupts share one Job, and the second package is skipped",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), services("b", "containerd"));
              assertEquals("interrupt/in_progress", fleet.at("n1", "nw", A));
              assertEquals("interrupt/skipped", fleet.at("n1", "nw", B));
              assertEquals(
                  List.of("containerd", "cron"),
                  fleet.interruptJob("n1", "a").orElseThrow().interrupt().services());
              assertEquals(1, fleet.jobs().stream().filter(job -> job.unfinished()).count());
            }),
        row(
            "only the interrupt stage is ever skipped",
            () -> {
              TestFleet fleet = fleet(services("a", "cron"), services("b", "containerd"));
              SortedSet<String> seen = new TreeSet<>();
              for (int round = 0; round < 40; round++) {
                fleet.reconcile("nw");
                seen.addAll(List.of(fleet.at("n1", "nw", A), fleet.at("n1", "nw", B)));
                if (fleet.last().nodes().isEmpty()) {
                  fleet.jobs().stream()
                      .filter(JobFacts::unfinished)
                      .forEach(job -> fleet.complete("n1", job.key().ref().name()));
                }
              }
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals(
                  List.of("interrupt/skipped"),
                  seen.stream().filter(at -> at.endsWith("/skipped")).toList());
            }),
        row(
            "after a shared interrupt each package runs its own post-interrupt",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), services("b", "containerd"));
              fleet.complete("n1", "a").settle();
              assertEquals("post-interrupt", fleet.running("n1", "a"));
              assertEquals("post-interrupt", fleet.running("n1", "b"));
            }),
        row(
            "a reboot also covers a service interrupt",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), reboot("b"));
              assertEquals("interrupt/skipped", fleet.at("n1", "nw", A));
              assertEquals(
                  new Interrupt.Of(Interrupt.Type.REBOOT, List.of()),
                  fleet.interruptJob("n1", "b").orElseThrow().interrupt());
            }),
        row(
            "merging interrupts does not modify the spec",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), services("b", "containerd"));
              assertEquals(
                  new Interrupt.Of(Interrupt.Type.SERVICE, List.of("cron")),
                  fleet.nodeWright("nw").spec().packages().values().iterator().next().interrupt());
            }),
        row(
            "a dependent package is not merged and gets its own interrupt later",
            () -> {
              TestFleet fleet =
                  atInterrupt(reboot("a"), services("c", "cron").dependsOn("a", "1.0.0"));
              assertEquals(
                  List.of("a"),
                  fleet.interruptJob("n1", "a").orElseThrow().covers().stream()
                      .map(ref -> ref.name())
                      .toList());
              fleet.runToCompletion();
              assertEquals("post-interrupt/complete", fleet.at("n1", "nw", "c|1.0.0"));
            }),
        row(
            "an interrupt waits for another NodeWright's Job to finish",
            () -> {
              TestFleet fleet = readyForInterrupt(reboot("a"));
              fleet.foreignJob("n1", "other").settle();
              assertEquals("none", fleet.running("n1", "a"));
              assertEquals("WAITS_FOR_INTERRUPT", fleet.waitReason("n1", "a"));
              fleet.deleteForeignJob("other").settle();
              assertEquals("interrupt", fleet.running("n1", "a"));
            }),
        row(
            "the node's pods are listed again before the interrupt is recorded",
            () -> {
              TestFleet fleet = readyForInterrupt(reboot("a"));
              fleet.pods().add(aPod("done").finished());
              fleet.reconcile("nw");
              Action.ConfirmPods confirm =
                  fleet.lastActions().stream()
                      .filter(Action.ConfirmPods.class::isInstance)
                      .map(Action.ConfirmPods.class::cast)
                      .findFirst()
                      .orElseThrow();
              assertEquals("n1", confirm.node());
              assertEquals(1, confirm.podsSeen().size());
              assertEquals(
                  List.of(
                      Action.ConfirmPods.class,
                      Action.PatchNode.class,
                      Action.CreateInterruptJob.class),
                  fleet.lastActions().stream()
                      .map(Object::getClass)
                      .filter(
                          List.of(
                                  Action.ConfirmPods.class,
                                  Action.PatchNode.class,
                                  Action.CreateInterruptJob.class)
                              ::contains)
                      .toList());
            }),
        row(
            "no stage of another package starts while the interrupt runs",
            () -> {
              TestFleet fleet = readyForInterrupt(reboot("a"), aPackage("d", "1.0.0"));
              fleet.settle();
              assertEquals("apply", fleet.running("n1", "d"));
              fleet.complete("n1", "d").settle();
              assertEquals("interrupt", fleet.running("n1", "a"));
              assertEquals("apply/complete", fleet.at("n1", "nw", "d|1.0.0"));
              assertEquals("WAITS_FOR_INTERRUPT", fleet.waitReason("n1", "d"));
              fleet.complete("n1", "a").settle();
              assertEquals("config", fleet.running("n1", "d"));
            }),
        row(
            "an interrupt waits for the running Job of a package that has no interrupt",
            () -> {
              TestFleet fleet = readyForInterrupt(reboot("a"), aPackage("d", "1.0.0")).settle();
              assertEquals("apply", fleet.running("n1", "d"));
              assertEquals("none", fleet.running("n1", "a"));
            }));
  }

  static Stream<Arguments> stragglers() {
    return ScenarioRow.table(
        row(
            "a shared interrupt waits for a package that is still in an earlier stage",
            () -> {
              TestFleet fleet = fleet(reboot("a"), services("b", "cron")).settle();
              fleet.complete("n1", "a").settle().complete("n1", "a").settle();
              assertEquals("config/complete", fleet.at("n1", "nw", A));
              assertEquals("apply/in_progress", fleet.at("n1", "nw", B));
              assertEquals("none", fleet.running("n1", "a"));
              assertEquals("WAITS_FOR_INTERRUPT", fleet.waitReason("n1", "a"));
            }),
        row(
            "a shared interrupt waits for a package that is being retried",
            () -> {
              TestFleet fleet = fleet(reboot("a"), services("b", "cron")).settle();
              fleet.complete("n1", "a").settle().complete("n1", "a");
              fleet.failAttempt("n1", "b").settle();
              assertEquals("none", fleet.running("n1", "a"));
            }),
        row(
            "a shared interrupt does not wait for a package that has failed permanently",
            () -> {
              TestFleet fleet = fleet(reboot("a"), services("b", "cron")).settle();
              fleet.complete("n1", "a").settle().complete("n1", "a").settle();
              fleet.failAttempt("n1", "b").failJob("n1", "b", "BackoffLimitExceeded").settle();
              assertEquals("interrupt", fleet.running("n1", "a"));
              assertEquals("apply/erroring", fleet.at("n1", "nw", B));
            }),
        row(
            "with serial, a package that waits for a shared interrupt lets the others run",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(
                          aNodeWright("nw").serial().with(reboot("a")).with(services("b", "cron")))
                      .settle();
              assertEquals("apply", fleet.running("n1", "a"));
              assertEquals("none", fleet.running("n1", "b"));
              fleet.runToCompletion();
              assertEquals("post-interrupt/complete", fleet.at("n1", "nw", B));
            }));
  }

  static Stream<Arguments> repairs() {
    return ScenarioRow.table(
        row(
            "if the leading package is removed, another package takes over the interrupt",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), services("b", "containerd"));
              fleet.edit("nw", aNodeWright("nw").with(services("b", "containerd"))).settle();
              assertEquals("interrupt/in_progress", fleet.at("n1", "nw", B));
              assertEquals("interrupt", fleet.running("n1", "b"));
              assertEquals(
                  List.of("containerd"),
                  fleet.interruptJob("n1", "b").orElseThrow().interrupt().services());
            }),
        row(
            "after a crash between recording the result and annotating the Job, the interrupt is not repeated",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), services("b", "containerd"));
              fleet.complete("n1", "a");
              fleet.reconcile("nw");
              fleet.clearProcessed("nw-interrupt-service-n1");
              fleet.reconcile("nw");
              assertTrue(
                  fleet.lastActions().stream().anyMatch(Action.MarkJobProcessed.class::isInstance));
              assertFalse(fleet.at("n1", "nw", A).startsWith("interrupt/in_progress"));
            }),
        row(
            "a package that was left skipped is completed by the Job that covered it",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), services("b", "containerd"));
              fleet.complete("n1", "a");
              fleet.reconcile("nw");
              fleet.pendingEntry("n1", "nw", B, Stage.INTERRUPT, StageState.SKIPPED);
              fleet.reconcile("nw");
              assertEquals("interrupt/complete", fleet.at("n1", "nw", B));
            }),
        row(
            "if all packages are skipped and no Job exists, one of them leads a new interrupt",
            () -> {
              TestFleet fleet = fleet(services("a", "cron"), services("b", "x"));
              fleet
                  .pendingEntry("n1", "nw", A, Stage.INTERRUPT, StageState.SKIPPED)
                  .pendingEntry("n1", "nw", B, Stage.INTERRUPT, StageState.SKIPPED)
                  .settle();
              assertEquals("interrupt", fleet.running("n1", "a"));
              assertEquals("interrupt/skipped", fleet.at("n1", "nw", B));
            }),
        row(
            "a rerun of the interrupt drains the node and runs it",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a")).runToCompletion();
              fleet.pods().add(aPod("web"));
              fleet.pendingEntry("n1", "nw", A, Stage.INTERRUPT, StageState.IN_PROGRESS).settle();
              assertEquals(List.of("evict web"), fleet.pods().calls());
              fleet.pods().gone("web");
              assertEquals("interrupt", fleet.settle().running("n1", "a"));
            }),
        row(
            "an interrupt that was removed from the spec is not retried once its Job is gone",
            () -> {
              TestFleet fleet = atInterrupt(reboot("a"));
              fleet.edit("nw", aNodeWright("nw").with(aPackage("a", "1.0.0")));
              fleet.deleteJob("nw-interrupt-reboot-n1").settle();
              assertEquals("post-interrupt", fleet.running("n1", "a"));
            }),
        row(
            "a node that is reset by its own reboot stays cordoned until it completes",
            () -> {
              TestFleet fleet = new TestFleet().settings(Fixtures.reapplying()).nodes("n1");
              fleet.nodeWright(aNodeWright("nw").with(reboot("a"))).settle();
              fleet.complete("n1", "a").settle().complete("n1", "a").settle();
              assertEquals("interrupt", fleet.running("n1", "a"));
              fleet.reboot("n1");
              fleet.reconcile("nw");
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals("none", fleet.at("n1", "nw", A));
              fleet.runToCompletion();
              assertEquals("post-interrupt/complete", fleet.at("n1", "nw", A));
              assertEquals("schedulable", fleet.cordon("n1"));
            }),
        row(
            "a cordon annotation of a missing NodeWright is detected and left alone",
            () -> {
              TestFleet fleet = fleet(aPackage("a", "1.0.0")).cordonOf("n1", "ghost", true);
              fleet.runToCompletion();
              assertEquals("schedulable by ghost", fleet.cordon("n1"));
              assertEquals(
                  List.of("ghost"),
                  OrphanedCordon.of(fleet.snapshot()).stream()
                      .map(OrphanedCordon::nodeWright)
                      .toList());
            }),
        row(
            "an interrupt waits for another package's pod whose Job was deleted",
            () -> {
              TestFleet fleet = readyForInterrupt(reboot("a"), aPackage("d", "1.0.0")).settle();
              fleet.loseJob("n1", "d").settle();
              assertEquals("none", fleet.running("n1", "a"));
              assertEquals("WAITS_FOR_INTERRUPT", fleet.waitReason("n1", "a"));
              fleet.deletionsEnd().settle();
              assertEquals("interrupt", fleet.running("n1", "a"));
            }),
        row(
            "an interrupt whose Job was deleted runs again once its pod is gone",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), services("b", "x"));
              fleet.loseJob("n1", "a").settle();
              assertEquals("interrupt/in_progress", fleet.at("n1", "nw", A));
              assertEquals("WAITS_FOR_JOB_TO_GO", fleet.waitReason("n1", "a"));
              fleet.deletionsEnd().settle();
              assertEquals(2, fleet.interruptJob("n1", "a").orElseThrow().covers().size());
            }),
        row(
            "after a crash between recording the stage and creating the Job, the Job covers every package",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), services("b", "x"));
              fleet.deleteJob("nw-interrupt-service-n1").settle();
              assertEquals(2, fleet.interruptJob("n1", "a").orElseThrow().covers().size());
              assertEquals("interrupt/skipped", fleet.at("n1", "nw", B));
            }));
  }

  static Stream<Arguments> config() {
    return ScenarioRow.table(
        row(
            "changing a key with a service interrupt cordons, drains, and runs config, interrupt and post-interrupt",
            () -> {
              TestFleet fleet = configured("1").runToCompletion();
              fleet.pods().add(aPod("web"));
              fleet.edit("nw", configuredNw("2")).settle();
              assertEquals(List.of("evict web"), fleet.pods().calls());
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals("none", fleet.running("n1", "a"));
              fleet.pods().gone("web");
              fleet.settle();
              assertEquals("config", fleet.running("n1", "a"));
              fleet.complete("n1", "a").settle();
              assertEquals(
                  List.of("x"), fleet.interruptJob("n1", "a").orElseThrow().interrupt().services());
              fleet.runToCompletion();
              assertEquals("post-interrupt/complete", fleet.at("n1", "nw", A));
              assertEquals("schedulable", fleet.cordon("n1"));
            }),
        row(
            "changing a key without an interrupt runs only config, with no cordon or drain",
            () -> {
              TestFleet fleet = configured("1").runToCompletion();
              fleet.pods().add(aPod("web"));
              fleet
                  .edit(
                      "nw",
                      aNodeWright("nw")
                          .with(
                              aPackage("a", "1.0.0")
                                  .config("k.conf", "1")
                                  .config("other", "1")
                                  .onChange("*.conf", Interrupt.Type.SERVICE, "x")))
                  .settle();
              assertEquals("config", fleet.running("n1", "a"));
              assertEquals("schedulable", fleet.cordon("n1"));
              assertEquals(List.of(), fleet.pods().calls());
              fleet.runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", A));
            }),
        row(
            "a change restarts config both on a failing node and on one that is in its interrupt",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(
                          aNodeWright("nw")
                              .budget(new Budget.Count(2))
                              .with(reboot("a").config("k", "1")))
                      .settle();
              fleet.complete("n1", "a").complete("n2", "a").settle();
              fleet.failAttempt("n1", "a").complete("n2", "a").settle();
              assertEquals("interrupt", fleet.running("n2", "a"));
              fleet
                  .edit(
                      "nw",
                      aNodeWright("nw")
                          .budget(new Budget.Count(2))
                          .with(reboot("a").config("k", "2")))
                  .settle();
              assertEquals("config", fleet.running("n1", "a"));
              assertEquals("config", fleet.running("n2", "a"));
            }),
        row(
            "a pending package reboot takes precedence over a changed key's service interrupt",
            () -> {
              Fixtures.PackageBuilder before =
                  reboot("a").config("k", "1").onChange("k", Interrupt.Type.SERVICE, "x");
              TestFleet fleet = fleet(before).settle();
              fleet.complete("n1", "a").settle().failAttempt("n1", "a").settle();
              fleet
                  .edit(
                      "nw",
                      aNodeWright("nw")
                          .with(
                              reboot("a")
                                  .config("k", "2")
                                  .onChange("k", Interrupt.Type.SERVICE, "x")))
                  .settle();
              assertEquals("config", fleet.running("n1", "a"));
              fleet.complete("n1", "a").settle();
              assertEquals(
                  Interrupt.Type.REBOOT,
                  fleet.interruptJob("n1", "a").orElseThrow().interrupt().type());
            }));
  }

  static Stream<Arguments> uninstalling() {
    return ScenarioRow.table(
        row(
            "the uninstall is recorded immediately, but its Job waits for the drain",
            () -> {
              TestFleet fleet = removable(false).runToCompletion();
              fleet.pods().add(aPod("web"));
              fleet.edit("nw", removing(true)).settle();
              assertEquals("uninstall/in_progress", fleet.at("n1", "nw", A));
              assertEquals("none", fleet.running("n1", "a"));
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals(List.of("evict web"), fleet.pods().calls());
              fleet.pods().gone("web");
              assertEquals("uninstall", fleet.settle().running("n1", "a"));
            }),
        row(
            "the interrupt follows the uninstall",
            () -> {
              TestFleet fleet = uninstalled();
              assertEquals("uninstall-interrupt/in_progress", fleet.at("n1", "nw", A));
              assertEquals("uninstall-interrupt", fleet.running("n1", "a"));
              assertTrue(fleet.condition("nw", "UninstallInProgress").isPresent());
            }),
        row(
            "after the interrupt the record is removed and the node is uncordoned",
            () -> {
              TestFleet fleet = uninstalled().complete("n1", "a");
              fleet.reconcile("nw");
              assertEquals("uninstall-interrupt/complete", fleet.at("n1", "nw", A));
              fleet.settle();
              assertEquals("none", fleet.at("n1", "nw", A));
              assertEquals("schedulable", fleet.cordon("n1"));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "an uninstall interrupt cannot be cancelled; the package is reinstalled after it",
            () -> {
              TestFleet fleet = uninstalled();
              fleet.edit("nw", removing(false)).settle();
              assertEquals("uninstall-interrupt", fleet.running("n1", "a"));
              assertTrue(fleet.condition("nw", "UninstallInProgress").isPresent());
              fleet.complete("n1", "a").settle();
              assertEquals("apply", fleet.running("n1", "a"));
            }),
        row(
            "if the interrupt is removed from the spec before its Job exists, the record is removed",
            () -> {
              TestFleet fleet = removable(true);
              fleet.entry("n1", "nw", A, Stage.UNINSTALL_INTERRUPT, StageState.IN_PROGRESS);
              fleet.edit(
                  "nw", aNodeWright("nw").with(aPackage("a", "1.0.0").uninstall(true, true)));
              fleet.settleUntil(() -> fleet.at("n1", "nw", A).equals("none"));
              String note =
                  "Package [a:1.0.0] on node [n1]: its interrupt was removed from the spec before"
                      + " it ran";
              assertEquals(
                  List.of("Node: " + note, "NodeWright: " + note),
                  fleet.events("UninstallInterruptDropped"));
              fleet.reconcile("nw");
              assertEquals(List.of(), fleet.events("UninstallInterruptDropped"));
              fleet.settle();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "packages being uninstalled share one interrupt, and none is skipped",
            () -> {
              TestFleet fleet =
                  fleet(
                          services("a", "x").uninstall(true, false),
                          services("b", "y").uninstall(true, false))
                      .runToCompletion();
              fleet
                  .edit(
                      "nw",
                      aNodeWright("nw")
                          .with(services("a", "x").uninstall(true, true))
                          .with(services("b", "y").uninstall(true, true)))
                  .settle();
              fleet.complete("n1", "a").settle();
              assertEquals("none", fleet.running("n1", "a"));
              fleet.complete("n1", "b").settle();
              assertEquals("uninstall-interrupt/in_progress", fleet.at("n1", "nw", B));
              assertEquals(
                  List.of("x", "y"),
                  fleet.interruptJob("n1", "a").orElseThrow().interrupt().services());
              fleet.complete("n1", "a").settle();
              assertEquals("none", fleet.at("n1", "nw", B));
            }),
        row(
            "during a deletion, a lost interrupt Job runs again for a package that will be uninstalled",
            () -> {
              TestFleet fleet = atInterrupt(services("a", "cron"), uninstallable("b"));
              assertEquals("interrupt/skipped", fleet.at("n1", "nw", B));
              fleet.deleteJob("nw-interrupt-service-n1").delete("nw").settle();
              assertEquals("interrupt", fleet.running("n1", "b"));
              fleet.complete("n1", "b").settle();
              assertEquals("uninstall", fleet.running("n1", "b"));
              fleet.runToCompletion();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "during a deletion, a failed interrupt runs again only for the packages that will be uninstalled",
            () -> {
              TestFleet fleet = atInterrupt(uninstallable("b"), services("c", "x"));
              fleet
                  .pendingEntry("n1", "nw", B, Stage.INTERRUPT, StageState.ERRORING)
                  .deleteJob("nw-interrupt-service-n1")
                  .delete("nw")
                  .settle();
              assertEquals("interrupt", fleet.running("n1", "b"));
              assertEquals(1, fleet.interruptJob("n1", "b").orElseThrow().covers().size());
              fleet.runToCompletion();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "during a deletion, the node is cordoned again before a lost stage Job is recreated",
            () -> {
              TestFleet fleet = fleet(uninstallable("b")).settle();
              fleet.cordon("n1", false);
              fleet.deleteJob(fleet.jobNames().getFirst()).delete("nw").settle();
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              fleet.runToCompletion();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "a deletion drains, uninstalls, interrupts and then uncordons",
            () -> {
              TestFleet fleet = removable(false).runToCompletion().delete("nw").settle();
              assertEquals("uninstall", fleet.running("n1", "a"));
              fleet.complete("n1", "a").settle();
              assertEquals("uninstall-interrupt", fleet.running("n1", "a"));
              fleet.complete("n1", "a").settle();
              assertFalse(fleet.exists("nw"));
              assertEquals("schedulable", fleet.cordon("n1"));
            }));
  }

  private static Fixtures.PackageBuilder reboot(String name) {
    return aPackage(name, "1.0.0").interrupt(Interrupt.Type.REBOOT);
  }

  private static Fixtures.PackageBuilder services(String name, String... services) {
    return aPackage(name, "1.0.0").restarting(services);
  }

  private static Fixtures.PackageBuilder uninstallable(String name) {
    return services(name, "x").uninstall(true, false);
  }

  private static TestFleet fleet(Fixtures.PackageBuilder... packages) {
    Fixtures.NodeWrightBuilder nodeWright = aNodeWright("nw");
    Stream.of(packages).forEach(nodeWright::with);
    return new TestFleet().nodes("n1").nodeWright(nodeWright);
  }

  /// Completes apply and config for each package that has an interrupt and no dependencies. The
  /// next reconcile is the first that can start the interrupt.
  private static TestFleet readyForInterrupt(Fixtures.PackageBuilder... packages) {
    TestFleet fleet = fleet(packages).settle();
    for (int stage = 0; stage < 2; stage++) {
      for (Fixtures.PackageBuilder each : packages) {
        var spec = each.build();
        if (spec.interrupt() instanceof Interrupt.Of && spec.dependsOn().isEmpty()) {
          fleet.complete("n1", spec.name());
        }
      }
      if (stage == 0) {
        fleet.settle();
      } else {
        fleet.recordResults("nw");
      }
    }
    return fleet;
  }

  private static TestFleet atInterrupt(Fixtures.PackageBuilder... packages) {
    return readyForInterrupt(packages).settle();
  }

  private static TestFleet configured(String value) {
    return new TestFleet().nodes("n1").nodeWright(configuredNw(value));
  }

  private static Fixtures.NodeWrightBuilder configuredNw(String value) {
    return aNodeWright("nw")
        .with(
            aPackage("a", "1.0.0")
                .config("k.conf", value)
                .onChange("*.conf", Interrupt.Type.SERVICE, "x"));
  }

  private static Fixtures.NodeWrightBuilder removing(boolean apply) {
    return aNodeWright("nw").with(services("a", "x").uninstall(true, apply));
  }

  private static TestFleet removable(boolean apply) {
    return new TestFleet().nodes("n1").nodeWright(removing(apply));
  }

  private static TestFleet uninstalled() {
    TestFleet fleet = removable(false).runToCompletion();
    fleet.edit("nw", removing(true)).settle();
    return fleet.complete("n1", "a").settle();
  }
}
