package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.drain.PodBuilder;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// How a node is cordoned, cleared of protected pods and drained before an interrupt, and
/// uncordoned afterwards.
class CordonAndDrainTest {

  private static final String P = "p|1.0.0";
  private static final String BUDGET = "The disruption budget web needs 3 healthy pods";

  @ParameterizedTest(name = "{0}")
  @MethodSource({
    "cordons",
    "protectedPods",
    "drains",
    "refusals",
    "timeouts",
    "holds",
    "departures"
  })
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> cordons() {
    return ScenarioRow.table(
        row(
            "the first reconcile only cordons the node and adds the cordon annotation",
            () -> {
              TestFleet fleet = rebooting("n1").settleUntilCordoned();
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals(List.of(), fleet.pods().calls());
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals(List.of("Node: [nw] cordoned for interrupt"), fleet.events("Cordon"));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "the next reconcile records the drain's start time and evicts",
            () -> {
              TestFleet fleet = rebooting("n1").settleUntilCordoned();
              fleet.pods().calls();
              fleet.reconcile("nw");
              assertEquals(List.of("evict web"), fleet.pods().calls());
              assertFalse(fleet.drainStart("n1").isAfter(fleet.now()));
              assertEquals("none", fleet.at("n1", "nw", P));
            }),
        row(
            "once the pods are gone the stage starts, with its interrupt pending",
            () -> {
              TestFleet fleet = rebooting("n1").settle();
              assertEquals("none", fleet.at("n1", "nw", P));
              fleet.pods().gone("web");
              fleet.settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertTrue(fleet.record("n1", "nw", P).interruptPending());
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").drainStartText());
            }),
        row(
            "a stage starts once the node is cordoned, free of protected pods and drained",
            () -> {
              TestFleet fleet = guarded("n1");
              fleet.pods().add(aPod("web"));
              fleet.settle();
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals("none", fleet.at("n1", "nw", P));
              fleet.pods().gone("job");
              fleet.settle();
              assertEquals(List.of("evict web"), fleet.pods().calls());
              assertEquals("none", fleet.at("n1", "nw", P));
              fleet.pods().gone("web");
              fleet.settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "all nodes of a batch are cordoned in one reconcile and drained in the next",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2", "n3")
                      .nodeWright(reboot().budget(new Budget.Count(3)));
              fleet.pods().add(aPod("a")).add(aPod("b").on("n2")).add(aPod("c").on("n3"));
              fleet.settleUntilCordoned();
              assertEquals(List.of("n1", "n2", "n3"), fleet.cordoned());
              fleet.reconcile("nw");
              assertEquals(List.of("evict a", "evict b", "evict c"), fleet.pods().calls());
            }),
        row(
            "a node that someone else cordoned is drained without adding the cordon annotation",
            () -> {
              TestFleet fleet = rebooting("n1").cordon("n1", true).settle();
              assertEquals("cordoned", fleet.cordon("n1"));
              assertEquals(List.of("evict web"), fleet.pods().calls());
            }),
        row(
            "a node that someone else cordoned stays cordoned after completion",
            () -> {
              TestFleet fleet = rebooting("n1").cordon("n1", true).settle();
              fleet.pods().gone("web");
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals("cordoned", fleet.cordon("n1"));
            }),
        row(
            "if someone else's cordon is lifted, the operator cordons the node and later uncordons it",
            () -> {
              TestFleet fleet = rebooting("n1").cordon("n1", true).settle();
              fleet.pods().gone("web");
              fleet.settle().cordon("n1", false).settle();
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              fleet.runToCompletion();
              assertEquals("schedulable", fleet.cordon("n1"));
            }),
        row(
            "a node cordoned by another NodeWright gets this one's annotation before the drain",
            () -> {
              TestFleet fleet = rebooting("n1").cordon("n1", true).cordonOf("n1", "nw2", true);
              fleet.settleUntil(() -> fleet.view("n1").record("nw").cordons());
              assertEquals(List.of(), fleet.pods().calls());
              fleet.reconcile("nw");
              assertEquals(List.of("evict web"), fleet.pods().calls());
            }),
        row(
            "a node stays cordoned while another NodeWright holds the cordon",
            () -> {
              TestFleet fleet = rebooting("n1").cordon("n1", true).cordonOf("n1", "nw2", true);
              fleet.pods().gone("web");
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals("cordoned by nw2", fleet.cordon("n1"));
            }),
        row(
            "the last holder uncordons the node, whatever other NodeWrights have recorded on it",
            () -> {
              TestFleet fleet =
                  rebooting("n1").record("n1", "nw2", NodeState.EMPTY).settleUntilCordoned();
              fleet.pods().gone("web");
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals("schedulable", fleet.cordon("n1"));
              assertEquals("post-interrupt/complete", fleet.at("n1", "nw", P));
            }),
        row(
            "a complete node is uncordoned without waiting for the others",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(reboot().budget(new Budget.Count(2)));
              fleet.runNodeToCompletion("n1");
              assertEquals("schedulable", fleet.cordon("n1"));
              assertEquals("cordoned by nw", fleet.cordon("n2"));
            }),
        row(
            "a persistent runtime-required cordon stays after completion",
            () -> {
              TestFleet fleet = rebooting("n1").cordon("n1", true).persistentCordon("n1", true);
              fleet.pods().gone("web");
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals("cordoned", fleet.cordon("n1"));
            }),
        row(
            "the persistent cordon annotation is removed from a node that a user uncordoned",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").persistentCordon("n1", true);
              fleet.nodeWright(aNodeWright("nw").with(aPackage("q", "1.0.0"))).runToCompletion();
              assertFalse(fleet.view("n1").persistentCordon());
              assertEquals("schedulable", fleet.cordon("n1"));
            }),
        row(
            "a node whose pods are not known yet never counts as drained",
            () -> {
              TestFleet fleet = rebooting("n1");
              fleet.pods().gone("web").seen("n1", false);
              fleet.settle();
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals("WAITS_FOR_PODS_TO_BE_SEEN", fleet.waitReason("n1", "p"));
              assertEquals(List.of("n1"), List.copyOf(fleet.last().podsWanted()));
              fleet.pods().seen("n1", true);
              assertEquals("apply/in_progress", fleet.settle().at("n1", "nw", P));
            }));
  }

  static Stream<Arguments> protectedPods() {
    return ScenarioRow.table(
        row(
            "a package without an interrupt runs while protected pods hold the others",
            () -> {
              TestFleet fleet = guarded("n1").runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", "q|1.0.0"));
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals("WAITS_FOR_PROTECTED_PODS", fleet.waitReason("n1", "p"));
            }),
        row(
            "the drain timeout does not run while protected pods hold the node",
            () -> {
              TestFleet fleet = guarded("n1").settle().wait(Duration.ofHours(9)).settle();
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").drainStartText());
              assertFalse(fleet.status("n1", "nw") == Status.ERRORING);
              assertEquals(List.of(), fleet.pods().calls());
            }),
        row(
            "the Blocked condition names the protected pods",
            () -> {
              TestFleet fleet = guarded("n1").settleUntilCordoned();
              Condition blocked = fleet.condition("nw", "Blocked").orElseThrow();
              assertEquals("NonInterruptPodsRunning", blocked.reason());
              assertEquals(
                  "NonInterruptPodsRunning on n1: waiting for protected pods to finish: default/job. Remedy: wait for them, stop them, or change podNonInterruptLabels.",
                  blocked.message());
            }),
        row(
            "an event names the package and the protected pods whenever that set changes",
            () -> {
              TestFleet fleet = guarded("n1").settleUntilCordoned();
              fleet.reconcile("nw");
              List<String> one =
                  List.of("Node: [nw] package p|1.0.0 held by non-interrupt pods: default/job");
              assertEquals(one, fleet.events("NonInterruptPodsRunning"));
              fleet.reconcile("nw");
              assertEquals(List.of(), fleet.events("NonInterruptPodsRunning"));
              fleet.pods().add(training("more"));
              fleet.reconcile("nw");
              assertEquals(
                  List.of(
                      "Node: [nw] package p|1.0.0 held by non-interrupt pods: default/job,"
                          + " default/more"),
                  fleet.events("NonInterruptPodsRunning"));
            }),
        row(
            "the condition lists at most ten held nodes",
            () -> {
              TestFleet fleet = new TestFleet();
              IntStream.range(10, 22)
                  .mapToObj(i -> "n" + i)
                  .forEach(
                      node -> {
                        fleet.nodes(node);
                        fleet.pods().add(training("job-" + node).on(node));
                      });
              fleet.nodeWright(reboot().protecting("kind", "training")).settle();
              assertTrue(
                  fleet
                      .condition("nw", "Blocked")
                      .orElseThrow()
                      .message()
                      .matches("(NonInterruptPodsRunning on .*\n){10}And 2 more\\."));
            }),
        row(
            "a node outside the batch is listed too, but is not cordoned",
            () -> {
              TestFleet fleet = guarded("n1", "n2");
              fleet.pods().add(training("job2").on("n2"));
              fleet.settle();
              assertLinesMatch(
                  Stream.of(".* on n1: .* default/job\\..*", ".* on n2: .* default/job2\\..*"),
                  fleet.condition("nw", "Blocked").orElseThrow().message().lines());
              assertEquals("schedulable", fleet.cordon("n2"));
            }),
        row(
            "when the protected pod is gone the drain starts and the condition is removed",
            () -> {
              TestFleet fleet = guarded("n1").settle();
              fleet.pods().gone("job").add(aPod("web"));
              fleet.settle();
              assertEquals(List.of("evict web"), fleet.pods().calls());
              assertEquals(Optional.empty(), fleet.condition("nw", "Blocked"));
            }),
        row(
            "a terminating protected pod holds the node until it is gone",
            () -> {
              TestFleet fleet = guarded("n1").settle();
              fleet.pods().add(training("job").terminating());
              fleet.settle();
              assertEquals("none", fleet.at("n1", "nw", P));
              fleet.pods().gone("job");
              assertEquals("apply/in_progress", fleet.settle().at("n1", "nw", P));
            }),
        row(
            "a missing dependency takes precedence as the reason for Blocked",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(
                          reboot()
                              .protecting("kind", "training")
                              .with(aPackage("r", "1.0.0").dependsOn("ghost", "1.0.0")));
              fleet.pods().add(training("job"));
              fleet.settle();
              assertEquals(
                  "DependencyMissing", fleet.condition("nw", "Blocked").orElseThrow().reason());
              fleet.edit("nw", reboot().protecting("kind", "training")).settle();
              assertEquals(
                  "NonInterruptPodsRunning",
                  fleet.condition("nw", "Blocked").orElseThrow().reason());
            }),
        row(
            "an empty podNonInterruptLabels selector protects no pod",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(reboot());
              fleet.pods().add(training("job"));
              fleet.settle();
              assertEquals(List.of("evict job"), fleet.pods().calls());
            }),
        row(
            "a protected pod that appears during a drain stops it and clears its start time",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(reboot().protecting("kind", "training"));
              fleet.pods().add(aPod("web"));
              fleet.settle();
              fleet.pods().calls();
              fleet.pods().add(training("job")).add(aPod("web2"));
              fleet.settle();
              assertEquals(List.of(), fleet.pods().calls());
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").drainStartText());
            }));
  }

  static Stream<Arguments> drains() {
    return ScenarioRow.table(
        row(
            "without force, a pod with no controller blocks the drain and nothing is evicted",
            () -> {
              TestFleet fleet =
                  draining(new DrainSettings(false, true, false, true, NO_TIMEOUT, PODS_OWN_GRACE));
              fleet.pods().add(aPod("bare").bare()).add(aPod("web"));
              fleet.settle();
              assertEquals(List.of(), fleet.pods().calls());
              assertEquals(
                  "pod has no managing controller",
                  fleet.view("n1").record("nw").drainBlocked().getFirst().detail());
              assertEquals(
                  "UnmanagedPod", fleet.condition("nw", "DrainBlocked").orElseThrow().reason());
            }),
        row(
            "a pod with emptyDir data blocks the drain unless deleting that data is allowed",
            () -> {
              TestFleet fleet =
                  draining(new DrainSettings(false, false, true, true, NO_TIMEOUT, PODS_OWN_GRACE));
              fleet.pods().add(aPod("data").emptyDir());
              fleet.settle();
              assertEquals(
                  "EmptyDirData", fleet.condition("nw", "DrainBlocked").orElseThrow().reason());
            }),
        row(
            "a terminating pod is waited for and not evicted again",
            () -> {
              TestFleet fleet = rebooting("n1").settle();
              assertEquals(List.of("evict web"), fleet.pods().calls());
              fleet.wait(Duration.ofSeconds(30)).settle();
              assertEquals(List.of(), fleet.pods().calls());
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals("DRAINING", fleet.waitReason("n1", "p"));
            }),
        row(
            "the eviction uses the spec's grace period",
            () -> {
              TestFleet fleet =
                  draining(
                      new DrainSettings(
                          false, true, true, true, NO_TIMEOUT, Duration.ofSeconds(45)));
              fleet.pods().add(aPod("web"));
              fleet.settle();
              assertEquals(List.of("evict web 45s"), fleet.pods().calls());
            }),
        row(
            "with disableEviction, pods are deleted regardless of their PodDisruptionBudget",
            () -> {
              TestFleet fleet =
                  draining(new DrainSettings(true, true, true, true, NO_TIMEOUT, PODS_OWN_GRACE));
              fleet.pods().add(aPod("web")).guardedBy("web", BUDGET);
              fleet.settle();
              assertEquals(List.of("delete web"), fleet.pods().calls());
            }),
        row(
            "the Drained event reports how long the drain took",
            () -> {
              TestFleet fleet = rebooting("n1").settle().wait(Duration.ofSeconds(90));
              fleet.pods().gone("web");
              fleet.reconcile("nw");
              assertEquals(List.of("Node: [nw] drained in 1m30s"), fleet.events("Drained"));
            }),
        row(
            "a node that was uncordoned before its interrupt is cordoned and drained again",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(reboot()).settle();
              fleet.complete("n1", "p").settle().complete("n1", "p");
              fleet.recordResults("nw");
              fleet.cordon("n1", false);
              fleet.pods().add(aPod("late"));
              fleet.settle();
              assertEquals("none", fleet.running("n1", "p"));
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals(List.of("evict late"), fleet.pods().calls());
              fleet.pods().gone("late");
              assertEquals("interrupt", fleet.settle().running("n1", "p"));
            }));
  }

  static Stream<Arguments> refusals() {
    return ScenarioRow.table(
        row(
            "a PodDisruptionBudget blocks the drain with its message, and other nodes continue",
            () -> {
              TestFleet fleet = refused();
              assertEquals(
                  "DrainBlocked on n1 since %s: eviction was denied: default/web: %s. Remedy: relax the PodDisruptionBudget, or add a replica."
                      .formatted(fleet.view("n1").record("nw").drainStartText(), BUDGET),
                  fleet.condition("nw", "DrainBlocked").orElseThrow().message());
              assertEquals("apply", fleet.running("n2", "p"));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertEquals("DRAIN_BLOCKED", fleet.waitReason("n1", "p"));
            }),
        row(
            "a denied eviction is not retried for 5 seconds, and the condition stays",
            () -> {
              TestFleet fleet = refused();
              fleet.wait(Duration.ofSeconds(3)).settle();
              assertEquals(List.of(), fleet.pods().calls());
              assertTrue(fleet.condition("nw", "DrainBlocked").isPresent());
            }),
        row(
            "a denied eviction is retried after 5 seconds",
            () -> {
              TestFleet fleet = refused().wait(Duration.ofSeconds(5)).settle();
              assertEquals(List.of("evict web"), fleet.pods().calls());
            }),
        row(
            "the drain continues immediately if the blocking pod is deleted",
            () -> {
              TestFleet fleet = refused().wait(Duration.ofSeconds(5));
              fleet.pods().gone("web");
              fleet.settle();
              assertEquals("apply", fleet.running("n1", "p"));
              assertEquals(Optional.empty(), fleet.condition("nw", "DrainBlocked"));
              assertEquals(List.of(), fleet.view("n1").record("nw").drainBlocked());
            }),
        row(
            "a denied eviction is retried immediately after an operator restart",
            () -> {
              TestFleet fleet = refused().wait(Duration.ofSeconds(10));
              fleet.pods().forgetRefusals();
              fleet.settle();
              assertEquals(List.of("evict web"), fleet.pods().calls());
            }),
        row(
            "different blockers on two nodes give the reason MultipleCauses",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(
                          reboot()
                              .budget(new Budget.Count(2))
                              .draining(
                                  new DrainSettings(
                                      false, true, false, true, NO_TIMEOUT, PODS_OWN_GRACE)));
              fleet.pods().add(aPod("bare").bare()).add(aPod("web").on("n2"));
              fleet.pods().guardedBy("web", BUDGET);
              fleet.settle();
              Condition blocked = fleet.condition("nw", "DrainBlocked").orElseThrow();
              assertEquals("MultipleCauses", blocked.reason());
              assertLinesMatch(
                  Stream.of("DrainBlocked on n1 .*", "DrainBlocked on n2 .*"),
                  blocked.message().lines());
            }));
  }

  static Stream<Arguments> timeouts() {
    return ScenarioRow.table(
        row(
            "after a drain timeout the node is erroring, stays cordoned and starts nothing",
            () -> {
              TestFleet fleet = timingOut();
              fleet.wait(Duration.ofMinutes(1));
              fleet.reconcile("nw");
              assertEquals(
                  List.of(
                      "Node: [nw] drain timed out after 1m on node n1: 1 pods remaining"
                          + " (default/web)",
                      "NodeWright: [nw] drain timed out after 1m on node n1: 1 pods remaining"
                          + " (default/web)"),
                  fleet.events("DrainTimeout"));
              fleet.settle();
              assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
              assertEquals(Status.ERRORING, fleet.published("nw").status());
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals(List.of(), fleet.pods().calls());
              fleet.complete("n1", "q").settle();
              assertEquals("apply/complete", fleet.at("n1", "nw", "q|1.0.0"));
              assertEquals("none", fleet.running("n1", "q"));
              assertEquals("DRAIN_TIMED_OUT", fleet.waitReason("n1", "p"));
            }),
        row(
            "a timed-out node continues without a reset once the pod is gone",
            () -> {
              TestFleet fleet = timingOut().wait(Duration.ofMinutes(2)).settle();
              fleet.pods().gone("web");
              fleet.settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertEquals("apply", fleet.running("n1", "p"));
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").drainStartText());
            }),
        row(
            "a reset keeps the cordon and restarts the drain timeout",
            () -> {
              TestFleet fleet = timingOut().wait(Duration.ofMinutes(2)).settle();
              fleet.reset("n1", "nw");
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              fleet.settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertFalse(fleet.drainStart("n1").isBefore(fleet.now().minusSeconds(2)));
              fleet.pods().gone("web");
              fleet.runToCompletion();
              assertEquals("schedulable", fleet.cordon("n1"));
            }),
        row(
            "without a timeout a stuck pod is waited for indefinitely",
            () -> {
              TestFleet fleet = rebooting("n1").settle().wait(Duration.ofHours(8)).settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "a reconcile is scheduled for when the drain times out",
            () -> {
              TestFleet fleet = timingOut();
              fleet.reconcile("nw");
              assertEquals(fleet.drainStart("n1").plusSeconds(60), fleet.last().requeueAt());
            }));
  }

  static Stream<Arguments> holds() {
    return ScenarioRow.table(
        row(
            "a pause stops evictions and the timeout, and the drain restarts afterwards",
            () -> {
              TestFleet fleet = rebooting("n1").settle();
              fleet.pods().calls();
              fleet.edit("nw", reboot().paused()).settle();
              fleet.pods().add(aPod("late"));
              fleet.settle();
              assertEquals(List.of(), fleet.pods().calls());
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").drainStartText());
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              fleet.wait(Duration.ofHours(1)).edit("nw", reboot()).settle();
              assertEquals(List.of("evict late"), fleet.pods().calls());
              assertFalse(fleet.drainStart("n1").isBefore(fleet.now().minusSeconds(2)));
            }),
        row(
            "a drain does not time out while the DeploymentPolicy is missing",
            () -> {
              TestFleet fleet = timingOut().wait(Duration.ofMinutes(2));
              fleet.edit("nw", withinAMinute().policy("gone"));
              fleet.reconcile("nw");
              assertEquals(Status.UNKNOWN, fleet.status("n1", "nw"));
              assertEquals(List.of(), fleet.events("DrainTimeout"));
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").drainStartText());
            }),
        row(
            "a deletion uncordons a finished node while it uninstalls on others",
            () -> {
              TestFleet fleet = doneOnTheFirst();
              assertEquals("cordoned by nw", fleet.cordon("n2"));
              fleet.delete("nw").settle();
              assertEquals("cordoned by nw", fleet.cordon("n2"));
              fleet.complete("n2", "p").settle();
              assertEquals("uninstall", fleet.running("n1", "q"));
              assertEquals("schedulable", fleet.cordon("n2"));
            }),
        row(
            "a deletion starts on no other node while an action sequence is in flight",
            () -> {
              TestFleet fleet = doneOnTheFirst().complete("n2", "p");
              fleet.busy("n2", "nw").delete("nw").settle();
              assertEquals("none", fleet.running("n1", "q"));
              fleet.idle().settle();
              assertEquals("uninstall", fleet.running("n1", "q"));
            }),
        row(
            "an ignored node stays cordoned and is not drained",
            () -> {
              TestFleet fleet = rebooting("n1").settle();
              fleet.pods().calls();
              fleet.ignore("n1", true).settle();
              fleet.pods().add(aPod("late"));
              fleet.settle();
              assertEquals(List.of(), fleet.pods().calls());
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              fleet.ignore("n1", false).settle();
              assertEquals(List.of("evict late"), fleet.pods().calls());
            }),
        row(
            "a node whose action sequence is still running gets no new actions",
            () -> {
              TestFleet fleet = rebooting("n1").settleUntilCordoned();
              fleet.pods().calls();
              fleet.busy("n1", "nw");
              fleet.reconcile("nw");
              assertEquals(List.of(), fleet.pods().calls());
            }));
  }

  static Stream<Arguments> departures() {
    return ScenarioRow.table(
        row(
            "a deletion uncordons a node that waits for protected pods",
            () -> {
              TestFleet fleet = guarded("n1").runToCompletion().delete("nw").settle();
              assertFalse(fleet.exists("nw"));
              assertEquals("schedulable", fleet.cordon("n1"));
            }),
        row(
            "a deletion leaves a cordon that another NodeWright holds",
            () -> {
              TestFleet fleet =
                  guarded("n1").runToCompletion().cordonOf("n1", "nw2", true).delete("nw").settle();
              assertFalse(fleet.exists("nw"));
              assertEquals("cordoned by nw2", fleet.cordon("n1"));
            }),
        row(
            "a deselected node is uncordoned once its Job has finished",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(Fixtures.aNode("n1").label("pool", "a"))
                      .nodeWright(reboot().selecting("pool", "a"))
                      .settle();
              assertEquals("apply", fleet.running("n1", "p"));
              fleet.relabel("n1", "pool", "b").settle();
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              fleet.complete("n1", "p").settle();
              assertEquals("schedulable", fleet.cordon("n1"));
              assertEquals("apply/complete", fleet.at("n1", "nw", P));
              assertEquals("none", fleet.running("n1", "p"));
            }),
        row(
            "a node that is selected again is cordoned and drained before it continues",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(Fixtures.aNode("n1").label("pool", "a"))
                      .nodeWright(reboot().selecting("pool", "a"))
                      .settle();
              fleet.relabel("n1", "pool", "b").complete("n1", "p").settle();
              fleet.pods().add(aPod("web"));
              fleet.relabel("n1", "pool", "a").settle();
              assertEquals("cordoned by nw", fleet.cordon("n1"));
              assertEquals(List.of("evict web"), fleet.pods().calls());
              assertEquals("none", fleet.running("n1", "p"));
            }),
        row(
            "a failed post-interrupt keeps the node cordoned",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(reboot()).settle();
              fleet.complete("n1", "p").settle().complete("n1", "p").settle();
              fleet.complete("n1", "p").settle();
              assertEquals("post-interrupt", fleet.running("n1", "p"));
              fleet.failAttempt("n1", "p").failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
              assertEquals("cordoned by nw", fleet.cordon("n1"));
            }),
        row(
            "a plain cordon of a node that the operator already cordoned is lifted on completion",
            () -> {
              TestFleet fleet = rebooting("n1").settleUntilCordoned().cordon("n1", true);
              fleet.pods().gone("web");
              fleet.runToCompletion();
              assertEquals("schedulable", fleet.cordon("n1"));
            }),
        row(
            "an unreadable record does not clear the drain blockers",
            () -> {
              TestFleet fleet = refused();
              fleet.record("n1", "nw", new NodeState.Unreadable("no JSON")).settle();
              assertFalse(fleet.view("n1").record("nw").drainBlocked().isEmpty());
              assertTrue(fleet.condition("nw", "DrainBlocked").isPresent());
            }),
        row(
            "a package that is ready for its interrupt still waits for the drain",
            () -> {
              TestFleet fleet = rebooting("n1");
              fleet.pendingEntry("n1", "nw", P, Stage.CONFIG, StageState.COMPLETE);
              assertEquals("config/complete", fleet.settle().at("n1", "nw", P));
              assertEquals("DRAINING", fleet.waitReason("n1", "p"));
            }));
  }

  private static final Duration NO_TIMEOUT = Duration.ZERO;
  private static final Duration PODS_OWN_GRACE = Duration.ofSeconds(-1);

  private static Fixtures.NodeWrightBuilder reboot() {
    return aNodeWright("nw").with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT));
  }

  private static PodBuilder training(String name) {
    return aPod(name).label("kind", "training");
  }

  /// A package that reboots, and an evictable pod `web` on `n1`.
  private static TestFleet rebooting(String... nodes) {
    TestFleet fleet = new TestFleet().nodes(nodes).nodeWright(reboot());
    fleet.pods().add(aPod("web"));
    return fleet;
  }

  /// A package `p` that reboots, a package `q` without an interrupt, and a protected pod on `n1`.
  private static TestFleet guarded(String... nodes) {
    TestFleet fleet =
        new TestFleet()
            .nodes(nodes)
            .nodeWright(
                reboot()
                    .budget(new Budget.Count(1))
                    .protecting("kind", "training")
                    .draining(
                        new DrainSettings(
                            false, true, true, true, Duration.ofMinutes(1), PODS_OWN_GRACE))
                    .with(aPackage("q", "1.0.0")));
    fleet.pods().add(training("job"));
    return fleet;
  }

  private static TestFleet draining(DrainSettings settings) {
    return new TestFleet().nodes("n1").nodeWright(reboot().draining(settings));
  }

  /// Two nodes. A PodDisruptionBudget has already denied one eviction of the pod on `n1`.
  private static TestFleet refused() {
    TestFleet fleet =
        new TestFleet().nodes("n1", "n2").nodeWright(reboot().budget(new Budget.Count(2)));
    fleet.pods().add(aPod("web")).guardedBy("web", BUDGET);
    fleet.settle();
    assertEquals(List.of("evict web"), fleet.pods().calls());
    return fleet;
  }

  /// A drain in progress with a timeout of one minute, while the package `q` runs `apply`.
  private static TestFleet timingOut() {
    TestFleet fleet = new TestFleet().nodes("n1").nodeWright(withinAMinute());
    fleet.pods().add(aPod("web"));
    fleet.settle();
    fleet.pods().calls();
    return fleet;
  }

  /// A rollout of one node at a time: `n1` is complete and `n2` is in progress. Only `q` has
  /// uninstall enabled.
  private static TestFleet doneOnTheFirst() {
    Fixtures.NodeWrightBuilder both =
        aNodeWright("nw")
            .budget(new Budget.Count(1))
            .with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT))
            .with(aPackage("q", "1.0.0").dependsOn("p", "1.0.0").uninstall(true, false));
    return new TestFleet().nodes("n1", "n2").nodeWright(both).runNodeToCompletion("n1").settle();
  }

  private static Fixtures.NodeWrightBuilder withinAMinute() {
    return reboot()
        .draining(new DrainSettings(false, true, true, true, Duration.ofMinutes(1), PODS_OWN_GRACE))
        .with(aPackage("q", "1.0.0"));
  }
}
