package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A package's lifecycle on a node: install, upgrade, removal, uninstall and failure. Interrupts
/// and config changes are tested elsewhere.
class LifecycleTest {

  private static final String P = "p|1.0.0";
  private static final String P2 = "p|2.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource({
    "installing",
    "upgrading",
    "removing",
    "uninstalling",
    "deleting",
    "failing",
    "holding",
    "nodesComeAndGo",
    "restarting"
  })
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> installing() {
    return ScenarioRow.table(
        row(
            "a node that is selected starts with apply",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertEquals("v0.21.0", fleet.view("n1").record("nw").versionText());
            }),
        row(
            "apply completes",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle().complete("n1", "p");
              fleet.recordResults("nw");
              assertEquals("apply/complete", fleet.at("n1", "nw", P));
            }),
        row(
            "config starts after apply",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle().complete("n1", "p").settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertEquals("config", fleet.running("n1", "p"));
            }),
        row(
            "config completes the node and the NodeWright",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
              assertEquals(1, fleet.published("nw").observedGeneration());
              assertEquals("1/1", fleet.published("nw").completeNodes());
            }),
        row(
            "the NodeWright completes only after its nodes' status is stored, and reports it once",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle().complete("n1", "p").settle();
              fleet.complete("n1", "p").reconcile("nw");
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals(Status.IN_PROGRESS, fleet.published("nw").status());
              assertEquals("0/1", fleet.published("nw").completeNodes());
              fleet.reconcile("nw");
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
              assertEquals(
                  List.of("NodeWright: NodeWright transitioned [in_progress] -> [complete]"),
                  fleet.events("complete"));
            }),
        row(
            "editing env runs nothing for a complete package",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").env("A", "1"))).settle();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
            }),
        row(
            "an edited env replaces the running Job",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle();
              String before = fleet.job("n1", "p").orElseThrow().uid();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").env("A", "1"))).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertFalse(before.equals(fleet.job("n1", "p").orElseThrow().uid()));
            }),
        row(
            "a deleted ConfigMap is recreated and no stage runs",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").runToCompletion();
              assertEquals(List.of(P), fleet.configMaps());
              fleet.loseConfigMaps().settle();
              assertEquals(List.of(P), fleet.configMaps());
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
            }),
        row(
            "a NodeWright that selects no node is complete with 0/0",
            () -> {
              TestFleet fleet = new TestFleet().nodeWright(nw(aPackage("p", "1.0.0"))).settle();
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
              assertEquals("0/0", fleet.published("nw").completeNodes());
              assertEquals(
                  "0/0 nodes complete", fleet.condition("nw", "Ready").orElseThrow().message());
            }));
  }

  static Stream<Arguments> upgrading() {
    return ScenarioRow.table(
        row(
            "an upgrade keeps the old version's record while it runs",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").runToCompletion().edit("nw", nw("2.0.0")).settle();
              assertEquals("upgrade/in_progress", fleet.at("n1", "nw", P2));
              assertEquals("config/complete", fleet.at("n1", "nw", P));
            }),
        row(
            "a completed upgrade removes the old version's record",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").runToCompletion().edit("nw", nw("2.0.0")).settle();
              fleet.complete("n1", "p").recordResults("nw");
              assertEquals("upgrade/complete", fleet.at("n1", "nw", P2));
              assertEquals("none", fleet.at("n1", "nw", P));
            }),
        row(
            "config follows the upgrade and completes the package",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").runToCompletion().edit("nw", nw("2.0.0")).runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", P2));
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
            }),
        row(
            "a running install of the old version is ended, and the new one is installed in full",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle().edit("nw", nw("2.0.0")).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P2));
              assertEquals(1, fleet.jobs().stream().filter(j -> j.unfinished()).count());
            }),
        row(
            "a lower version is installed from scratch and the higher version's record is kept",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("2.0.0").runToCompletion().edit("nw", nw("1.0.0")).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              fleet.runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals("config/complete", fleet.at("n1", "nw", P2));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "returning to the higher version is an upgrade that removes the lower version's record",
            () -> {
              TestFleet fleet = oneNodeFleet("2.0.0").runToCompletion();
              fleet.edit("nw", nw("1.0.0")).runToCompletion().edit("nw", nw("2.0.0")).settle();
              assertEquals("upgrade/in_progress", fleet.at("n1", "nw", P2));
              fleet.complete("n1", "p").settle();
              assertEquals("none", fleet.at("n1", "nw", P));
            }),
        row(
            "a lower version after a finished uninstall is a fresh install",
            () -> {
              TestFleet fleet = oneNodeFleet("2.0.0", true, false).runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "2.0.0").uninstall(true, true))).runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, false))).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("none", fleet.at("n1", "nw", P2));
            }),
        row(
            "an equal version that is spelled differently is a fresh install",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0").runToCompletion().edit("nw", nw("1.0.0")).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("config/complete", fleet.at("n1", "nw", "p|1.0"));
            }));
  }

  static Stream<Arguments> removing() {
    return ScenarioRow.table(
        row(
            "a package removed from the spec leaves its record",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").runToCompletion().edit("nw", aNodeWright("nw")).settle();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals("", fleet.published("nw").packageList());
              assertEquals(List.of(), fleet.configMaps());
            }),
        row(
            "a package that is added again at the same version is complete immediately",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").runToCompletion().edit("nw", aNodeWright("nw")).settle();
              fleet.edit("nw", nw("1.0.0")).settle();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
            }),
        row(
            "removing a running package deletes its Job and keeps its record",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").settle().edit("nw", aNodeWright("nw")).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }));
  }

  static Stream<Arguments> uninstalling() {
    return ScenarioRow.table(
        row(
            "uninstall.apply starts an uninstall Job with the package's config and env",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1");
              fleet.nodeWright(nw(configured().uninstall(true, false))).runToCompletion();
              fleet.edit("nw", nw(configured().uninstall(true, true))).settle();
              assertEquals("uninstall/in_progress", fleet.at("n1", "nw", P));
              var job = fleet.built("n1", "p", Stage.UNINSTALL).orElseThrow();
              assertEquals(List.of("a"), List.copyOf(job.configKeys()));
              assertEquals(1, job.spec().env().size());
            }),
        row(
            "a completed uninstall removes the record and completes the node",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0", true, false).runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, true))).runToCompletion();
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "a running stage finishes before the uninstall starts",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0", true, false).settle().complete("n1", "p").settle();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, true))).settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              fleet.complete("n1", "p").settle();
              assertEquals("uninstall/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a timed-out install may be uninstalled",
            () -> {
              TestFleet fleet = timedOut(oneNodeFleet("1.0.0", true, false).settle());
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, true))).settle();
              assertEquals("uninstall/in_progress", fleet.at("n1", "nw", P));
              assertEquals("uninstall", fleet.running("n1", "p"));
            }),
        row(
            "cancelling an uninstall deletes its Job and then reinstalls the package",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0", true, false).runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, true))).settle();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, false)));
              fleet.reconcile("nw");
              assertEquals(
                  "uninstall/in_progress", fleet.at("n1", "nw", P), "the Job is deleted first");
              fleet.settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "uninstall.apply skips a package that is not installed",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0", true, true).settle();
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "unsetting uninstall.apply installs the package",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0", true, true).settle();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, false))).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a complete dependent stays complete while its dependency is uninstalled",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(withDependent(false)).runToCompletion();
              fleet.edit("nw", withDependent(true)).settle();
              assertEquals("uninstall/in_progress", fleet.at("n1", "nw", "a|1.0.0"));
              assertEquals("config/complete", fleet.at("n1", "nw", "b|1.0.0"));
              assertTrue(fleet.condition("nw", "Blocked").isEmpty());
            }),
        row(
            "an incomplete dependent is blocked if its dependency is marked for uninstall",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(withDependent(true)).settle();
              assertEquals("none", fleet.at("n1", "nw", "b|1.0.0"));
              assertEquals("DEPENDENCY_UNINSTALLED", fleet.waitReason("n1", "b"));
              assertEquals(
                  "DependencyUninstalled", fleet.condition("nw", "Blocked").orElseThrow().reason());
              assertEquals(
                  "DependencyUninstalled (package b): dependency a is marked for uninstall. Remedy: cancel the uninstall, or edit dependsOn.",
                  fleet.condition("nw", "Blocked").orElseThrow().message());
            }));
  }

  static Stream<Arguments> deleting() {
    return ScenarioRow.table(
        row(
            "a deletion uninstalls in reverse dependency order and then removes the finalizer",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(bothEnabled()).runToCompletion();
              fleet.delete("nw").settle();
              assertEquals("uninstall", fleet.running("n1", "b"));
              assertEquals("none", fleet.running("n1", "a"));
              fleet.complete("n1", "b").settle();
              assertEquals("uninstall", fleet.running("n1", "a"));
              assertTrue(fleet.exists("nw"));
              fleet.complete("n1", "a").settle();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "a deletion uninstalls only packages with uninstall enabled and keeps the other records",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(
                          aNodeWright("nw")
                              .with(aPackage("a", "1.0.0").uninstall(true, false))
                              .with(aPackage("b", "1.0.0")))
                      .runToCompletion();
              fleet.delete("nw").settle();
              assertEquals("uninstall", fleet.running("n1", "a"));
              fleet.complete("n1", "a").settle();
              assertFalse(fleet.exists("nw"));
              assertEquals("config/complete", fleet.at("n1", "nw", "b|1.0.0"));
              NodeRecord record = fleet.view("n1").record("nw");
              assertEquals(NodeRecord.ABSENT, record.statusText());
              assertEquals(NodeRecord.ABSENT, record.statusLabel());
              assertEquals("v0.21.0", record.versionText());
              assertFalse(fleet.view("n1").conditionsOf("nw").present());
            }),
        row(
            "a deletion with a pending uninstall is blocked while paused",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0", true, false).runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, false)).paused());
              fleet.delete("nw").settle();
              assertEquals(
                  "PausedWithPendingUninstall",
                  fleet.condition("nw", "DeletionBlocked").orElseThrow().reason());
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, false))).runToCompletion();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "a deletion with a pending uninstall is blocked while disabled",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0", true, false).runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, false)).disabled());
              fleet.delete("nw").settle();
              assertEquals(
                  "DisabledWithPendingUninstall",
                  fleet.condition("nw", "DeletionBlocked").orElseThrow().reason());
            }),
        row(
            "the finalizer stays while one of this NodeWright's node writes is in flight",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").busy("n1", "nw").settle().delete("nw");
              fleet.reconcile("nw");
              fleet.reconcile("nw");
              assertTrue(fleet.exists("nw"));
              fleet.idle().settle();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "another NodeWright's writes do not delay removing the finalizer",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").busy("n1", "another").settle().delete("nw").settle();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "a paused NodeWright with nothing to uninstall is deleted",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").runToCompletion().edit("nw", nw("1.0.0").paused());
              fleet.delete("nw").settle();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "an unreadable record blocks the deletion until it is repaired",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").runToCompletion();
              fleet.record("n1", "nw", new NodeState.Unreadable("not JSON")).delete("nw").settle();
              assertEquals(
                  "MalformedNodeState",
                  fleet.condition("nw", "DeletionBlocked").orElseThrow().reason());
              fleet.record("n1", "nw", NodeState.EMPTY).settle();
              assertFalse(fleet.exists("nw"));
            }));
  }

  static Stream<Arguments> failing() {
    return ScenarioRow.table(
        row(
            "a first failed attempt makes the package erroring but not the node",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle().failAttempt("n1", "p").settle();
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
              assertEquals(1, fleet.restarts("n1", "nw", P));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertTrue(fleet.view("n1").conditionsOf("nw").erroring());
            }),
        row(
            "a successful retry completes the stage and keeps the restart count",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle().failAttempt("n1", "p").settle();
              fleet.complete("n1", "p").recordResults("nw");
              assertEquals("apply/complete", fleet.at("n1", "nw", P));
              assertEquals(1, fleet.restarts("n1", "nw", P));
            }),
        row(
            "exhausted retries make the node erroring and keep the Job",
            () -> {
              TestFleet fleet = timedOut(oneNodeFleet("1.0.0").settle());
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
              assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
              assertEquals(Status.ERRORING, fleet.published("nw").status());
              assertEquals(1, fleet.jobNames().size());
            }),
        row(
            "a permanent failure is not retried automatically",
            () -> {
              TestFleet fleet = timedOut(oneNodeFleet("1.0.0").settle());
              assertTrue(fleet.wait(Duration.ofHours(2)).reconcile("nw").quiet());
            }),
        row(
            "deleting a failed Job starts the stage again",
            () -> {
              TestFleet fleet = timedOut(oneNodeFleet("1.0.0").settle());
              fleet.deleteJob(fleet.jobNames().getFirst()).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "an edited env clears the failure",
            () -> {
              TestFleet fleet = timedOut(oneNodeFleet("1.0.0").settle());
              fleet.edit("nw", nw(aPackage("p", "1.0.0").env("A", "1"))).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "an edited stageTimeout does not clear the failure",
            () -> {
              TestFleet fleet = timedOut(oneNodeFleet("1.0.0").settle());
              fleet
                  .edit("nw", nw(aPackage("p", "1.0.0").stageTimeout(Duration.ofMinutes(5))))
                  .settle();
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
              assertEquals("none", fleet.running("n1", "p"));
            }),
        row(
            "an evicted attempt changes nothing",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle();
              fleet.attempt("n1", "p", 143, "Error", true, false).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals(0, fleet.restarts("n1", "nw", P));
            }),
        row(
            "pods that the kubelet rejects never make the package erroring",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle();
              for (int i = 0; i < 4; i++) {
                fleet.attempt("n1", "p", -1, "UnexpectedAdmissionError", false, false).settle();
              }
              String before = fleet.job("n1", "p").orElseThrow().uid();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertFalse(before.equals(fleet.job("n1", "p").orElseThrow().uid()));
            }),
        row(
            "an attempt that exceeds its deadline counts as a failure",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle();
              fleet.attempt("n1", "p", -1, "DeadlineExceeded", false, false).settle();
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
            }));
  }

  static Stream<Arguments> holding() {
    return ScenarioRow.table(
        row(
            "serial runs one package at a time on a node",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(
                          aNodeWright("nw")
                              .serial()
                              .with(aPackage("a", "1.0.0"))
                              .with(aPackage("b", "1.0.0"))
                              .with(aPackage("c", "1.0.0")))
                      .settle();
              assertEquals("apply", fleet.running("n1", "a"));
              assertEquals("none", fleet.running("n1", "b"));
              assertEquals("WAITS_FOR_SERIAL_TURN", fleet.waitReason("n1", "b"));
              fleet.complete("n1", "a").settle();
              assertEquals("config", fleet.running("n1", "a"), "a started package keeps its turn");
              fleet.complete("n1", "a").settle();
              assertEquals("apply", fleet.running("n1", "b"));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "pause suspends the Job and keeps the record",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").settle().edit("nw", nw("1.0.0").paused()).settle();
              assertTrue(fleet.job("n1", "p").orElseThrow().suspended());
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals(Status.PAUSED, fleet.status("n1", "nw"));
            }),
        row(
            "unpausing resumes the Job",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").settle().edit("nw", nw("1.0.0").paused()).settle();
              fleet.edit("nw", nw("1.0.0")).settle();
              assertFalse(fleet.job("n1", "p").orElseThrow().suspended());
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "a Job whose package was edited during a pause is replaced, not resumed",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").settle().edit("nw", nw("1.0.0").paused()).settle();
              String before = fleet.job("n1", "p").orElseThrow().uid();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").env("A", "1"))).reconcile("nw");
              assertTrue(
                  fleet.lastActions().stream().noneMatch(a -> a instanceof Action.SuspendJob));
              fleet.settle();
              assertFalse(before.equals(fleet.job("n1", "p").orElseThrow().uid()));
            }),
        row(
            "disable lets the Job end, records it, and starts nothing",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").settle().edit("nw", nw("1.0.0").disabled()).settle();
              assertFalse(fleet.job("n1", "p").orElseThrow().suspended());
              fleet.complete("n1", "p").settle();
              assertEquals("apply/complete", fleet.at("n1", "nw", P));
              assertEquals("none", fleet.running("n1", "p"));
              assertEquals(Status.DISABLED, fleet.status("n1", "nw"));
            }),
        row(
            "Jobs stay suspended until both the pause and disable annotations are removed",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0")
                      .settle()
                      .edit("nw", nw("1.0.0").paused().disabled())
                      .settle();
              fleet.edit("nw", nw("1.0.0").disabled()).settle();
              assertTrue(fleet.job("n1", "p").orElseThrow().suspended());
              fleet.edit("nw", nw("1.0.0")).settle();
              assertFalse(fleet.job("n1", "p").orElseThrow().suspended());
            }),
        row(
            "a node that is ignored during a stage records its result and starts nothing more",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle().ignore("n1", true).settle();
              fleet.complete("n1", "p").settle();
              assertEquals("apply/complete", fleet.at("n1", "nw", P));
              assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
              assertEquals("none", fleet.running("n1", "p"));
              fleet.ignore("n1", false).runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "an unreadable record affects only its node",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1", "n2").nodeWright(nw("1.0.0")).settle();
              fleet
                  .record("n1", "nw", new NodeState.Unreadable("not JSON"))
                  .runNodeToCompletion("n2");
              assertEquals(Status.UNKNOWN, fleet.status("n1", "nw"));
              assertEquals(Status.COMPLETE, fleet.status("n2", "nw"));
              assertEquals(
                  "nodeState annotation cannot be parsed on 1 node(s): n1",
                  fleet.condition("nw", "NodeStateMalformed").orElseThrow().message());
            }),
        row(
            "a node continues once its record is repaired",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1", "n2").nodeWright(nw("1.0.0")).settle();
              NodeState good = fleet.view("n1").record("nw").state();
              fleet.record("n1", "nw", new NodeState.Unreadable("not JSON")).settle();
              fleet.record("n1", "nw", good).runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertTrue(fleet.condition("nw", "NodeStateMalformed").isEmpty());
            }));
  }

  static Stream<Arguments> nodesComeAndGo() {
    return ScenarioRow.table(
        row(
            "a deselected node finishes its Job and keeps its record",
            () -> {
              TestFleet fleet = labelled().settle().relabel("n1", "gpu", "no").settle();
              assertEquals("apply", fleet.running("n1", "p"));
              fleet.complete("n1", "p").settle();
              assertEquals("apply/complete", fleet.at("n1", "nw", P));
              assertEquals("none", fleet.running("n1", "p"));
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").statusText());
              assertFalse(fleet.published("nw").nodeStatus().containsKey("n1"));
              assertFalse(fleet.published("nw").nodePriority().containsKey("n1"));
            }),
        row(
            "a suspended Job on a deselected node is resumed, and the node is then released",
            () -> {
              TestFleet fleet = labelled().settle();
              String job = fleet.job("n1", "p").orElseThrow().name();
              fleet.suspend(job, true).relabel("n1", "gpu", "no").settle();
              assertFalse(fleet.job("n1", "p").orElseThrow().suspended());
              fleet.complete("n1", "p").settle();
              assertEquals("apply/complete", fleet.at("n1", "nw", P));
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").statusText());
            }),
        row(
            "an unreadable record on a deselected node is kept and does not block deletion",
            () -> {
              TestFleet fleet = labelled().runToCompletion();
              fleet.record("n1", "nw", new NodeState.Unreadable("not JSON")).settle();
              fleet.relabel("n1", "gpu", "no").settle();
              assertEquals(NodeRecord.ABSENT, fleet.view("n1").record("nw").statusText());
              fleet.delete("nw").settle();
              assertFalse(fleet.exists("nw"));
              assertTrue(fleet.view("n1").record("nw").state() instanceof NodeState.Unreadable);
            }),
        row(
            "a node that is selected again continues where it stopped",
            () -> {
              TestFleet fleet = labelled().settle().relabel("n1", "gpu", "no").settle();
              fleet.complete("n1", "p").settle().relabel("n1", "gpu", "yes").settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "the Jobs of a deleted node are deleted",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1", "n2").nodeWright(nw("1.0.0")).settle();
              fleet.deleteNode("n1").settle();
              assertEquals(List.of("n2"), fleet.nodesWithRunningJobs());
              assertEquals(List.of("n2"), List.copyOf(fleet.published("nw").nodeStatus().keySet()));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n2", "nw"));
            }),
        row(
            "a node that is recreated with the same name starts from the beginning",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").runToCompletion().deleteNode("n1").nodes("n1").settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals(1, fleet.jobNames().size());
            }),
        row(
            "a rerun without a stage starts over",
            () -> {
              TestFleet fleet =
                  oneNodeFleet("1.0.0").runToCompletion().record("n1", "nw", NodeState.EMPTY);
              fleet.settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              assertEquals(1, fleet.jobNames().size(), "old Jobs are gone");
            }),
        row(
            "a rerun of config starts config",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").runToCompletion();
              fleet.entry("n1", "nw", P, Stage.CONFIG, StageState.IN_PROGRESS).settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertEquals("config", fleet.running("n1", "p"));
            }));
  }

  static Stream<Arguments> restarting() {
    return ScenarioRow.table(
        row(
            "after a crash between recording the result and annotating the Job, the Job is only annotated",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").runToCompletion();
              NodeState before = fleet.view("n1").record("nw").state();
              fleet.clearProcessed(fleet.jobNames().getFirst()).settle();
              assertEquals(before, fleet.view("n1").record("nw").state());
              assertTrue(fleet.jobs().stream().allMatch(job -> job.processed()));
            }),
        row(
            "after a crash between recording the stage and creating the Job, the Job is created",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle();
              NodeState before = fleet.view("n1").record("nw").state();
              fleet.deleteJob(fleet.jobNames().getFirst()).settle();
              assertEquals(before, fleet.view("n1").record("nw").state());
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "a failed record of a package that is not in the spec is ignored",
            () -> {
              TestFleet fleet = oneNodeFleet("1.0.0").settle();
              fleet
                  .entry("n1", "nw", "q|9.9.9", Stage.APPLY, StageState.ERRORING)
                  .runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertFalse(fleet.view("n1").conditionsOf("nw").erroring());
              assertEquals("apply/erroring", fleet.at("n1", "nw", "q|9.9.9"));
            }));
  }

  static Fixtures.NodeWrightBuilder nw(String version) {
    return nw(aPackage("p", version));
  }

  static Fixtures.NodeWrightBuilder nw(Fixtures.PackageBuilder spec) {
    return aNodeWright("nw").with(spec);
  }

  private static TestFleet oneNodeFleet(String version) {
    return new TestFleet().nodes("n1").nodeWright(nw(version));
  }

  private static TestFleet oneNodeFleet(String version, boolean enabled, boolean apply) {
    return new TestFleet()
        .nodes("n1")
        .nodeWright(nw(aPackage("p", version).uninstall(enabled, apply)));
  }

  private static Fixtures.PackageBuilder configured() {
    return aPackage("p", "1.0.0").config("a", "1").env("A", "1");
  }

  private static Fixtures.NodeWrightBuilder withDependent(boolean applyA) {
    return aNodeWright("nw")
        .with(aPackage("a", "1.0.0").uninstall(true, applyA))
        .with(aPackage("b", "1.0.0").dependsOn("a", "1.0.0"));
  }

  private static Fixtures.NodeWrightBuilder bothEnabled() {
    return aNodeWright("nw")
        .with(aPackage("a", "1.0.0").uninstall(true, false))
        .with(aPackage("b", "1.0.0").dependsOn("a", "1.0.0").uninstall(true, false));
  }

  private static TestFleet labelled() {
    return new TestFleet()
        .node(Fixtures.aNode("n1").label("gpu", "yes"))
        .nodeWright(nw("1.0.0").selecting("gpu", "yes"));
  }

  private static TestFleet timedOut(TestFleet fleet) {
    for (int i = 0; i < 4; i++) {
      fleet.failAttempt("n1", "p").settle();
    }
    return fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
  }
}
