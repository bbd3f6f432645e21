package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// How a change to a package's configMap is rolled out when its version stays the same. The change
/// is held back until the package is complete on every node, or has failed at or after its config
/// stage.
class ConfigChangeTest {

  private static final String P = "p|1.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource({"deliveredChanges", "heldChanges", "writeOrder", "changesMidway", "edgeCases"})
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> deliveredChanges() {
    return ScenarioRow.table(
        row(
            "changing a key of a complete package updates the ConfigMap and reruns config",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2")).settle();
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertEquals("config", fleet.running("n1", "p"));
              assertEquals(Map.of("p", List.of("a")), fleet.published("nw").configUpdates());
            }),
        row(
            "configUpdates is cleared once every node has rerun config",
            () -> {
              TestFleet fleet = done("n1", "n2").edit("nw", nw("2")).settle();
              fleet.complete("n1", "p").settle();
              assertEquals(Map.of("p", List.of("a")), fleet.published("nw").configUpdates());
              fleet.complete("n2", "p").settle();
              assertEquals("config/complete", fleet.at("n2", "nw", P));
              assertEquals(Map.of(), fleet.published("nw").configUpdates());
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
              assertEquals(2, fleet.published("nw").observedGeneration());
            }),
        row(
            "a held change is delivered when the last node completes",
            () -> {
              TestFleet fleet = halfDone().edit("nw", nw("2")).settle();
              fleet.complete("n2", "p").settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertEquals("config/in_progress", fleet.at("n2", "nw", P));
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
            }),
        row(
            "a config failure on one node releases the change and restarts the config Jobs of the others",
            () -> {
              TestFleet fleet = failingAtConfig();
              String before = fleet.job("n2", "p").orElseThrow().uid();
              fleet.edit("nw", nw("2")).settle();
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertFalse(before.equals(fleet.job("n2", "p").orElseThrow().uid()));
            }),
        row(
            "a node that is still in apply keeps its state and its Job",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1", "n2").nodeWright(nw("1")).settle();
              String before = fleet.job("n2", "p").orElseThrow().uid();
              fleet.complete("n1", "p").settle().complete("n1", "p").settle();
              fleet.entry("n1", "nw", P, Stage.POST_INTERRUPT, StageState.ERRORING);
              fleet.edit("nw", nw("2")).settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertEquals("apply/in_progress", fleet.at("n2", "nw", P));
              assertEquals(before, fleet.job("n2", "p").orElseThrow().uid());
            }),
        row(
            "a change restarts a config stage that has timed out",
            () -> {
              TestFleet fleet = done("n1");
              fleet.entry("n1", "nw", P, Stage.CONFIG, StageState.IN_PROGRESS).settle();
              fleet.failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
              fleet.edit("nw", nw("2")).settle();
              assertEquals("config", fleet.running("n1", "p"));
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "with no selected node the ConfigMap is updated immediately",
            () -> {
              TestFleet fleet = new TestFleet().nodeWright(nw("1")).settle();
              fleet.edit("nw", nw("2")).settle();
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
              assertEquals(Map.of(), fleet.published("nw").configUpdates());
            }),
        row(
            "removed and added keys are changes too",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(
                          aNodeWright("nw")
                              .with(
                                  aPackage("p", "1.0.0")
                                      .config("gone", "1")
                                      .config("kept", "1")
                                      .config("other", "1")))
                      .runToCompletion();
              fleet
                  .edit(
                      "nw",
                      aNodeWright("nw")
                          .with(
                              aPackage("p", "1.0.0")
                                  .config("new", "1")
                                  .config("kept", "1")
                                  .config("other", "2")))
                  .settle();
              assertEquals(
                  Map.of("p", List.of("gone", "new", "other")),
                  fleet.published("nw").configUpdates());
            }),
        row(
            "adding a configMap at the same version is an ordinary change",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0")))
                      .runToCompletion();
              fleet.edit("nw", nw("x")).settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertEquals(Map.of("p", List.of("a")), fleet.published("nw").configUpdates());
              assertEquals(
                  List.of("a"),
                  List.copyOf(fleet.built("n1", "p", Stage.CONFIG).orElseThrow().configKeys()));
            }));
  }

  static Stream<Arguments> heldChanges() {
    return ScenarioRow.table(
        row(
            "a change is held and reported while a node is incomplete",
            () -> {
              TestFleet fleet = halfDone().edit("nw", nw("2"));
              fleet.reconcile("nw");
              assertEquals(1, events(fleet, "ConfigHeld").size());
              assertEquals(
                  "Package [p:1.0.0]: changed configMap keys [a] are held back: the package is not"
                      + " complete on n2",
                  events(fleet, "ConfigHeld").getFirst());
              fleet.settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals("config/in_progress", fleet.at("n2", "nw", P));
              assertEquals("CONFIG_CHANGE_HELD", fleet.waitReason("", "p"));
              assertEquals("CONFIG_CHANGE_HELD", fleet.waitReason("n1", "p"));
              assertTrue(
                  fleet.last().verdicts().stream()
                      .filter(
                          each ->
                              each.packageName().equals("p")
                                  && each.reason() == Verdict.Reason.CONFIG_CHANGE_HELD)
                      .allMatch(each -> each.message().contains("keys [a]")));
              assertEquals(fleet.now().plus(Duration.ofSeconds(30)), fleet.last().requeueAt());
              assertEquals(
                  1,
                  fleet.published("nw").conditions().stream()
                      .filter(c -> c.type().equals("Ready") && !c.deprecatedTwin())
                      .count());
            }),
        row(
            "a failure in apply does not release the change",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw("1")).settle();
              fleet.failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              fleet.edit("nw", nw("2")).settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
            }),
        row(
            "a change is held while paused and delivered after resuming",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2").paused()).settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              assertEquals("CONFIG_CHANGE_HELD", fleet.waitReason("", "p"));
              fleet.edit("nw", nw("2")).settle();
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
            }),
        row(
            "a change is held while disabled, and observedGeneration does not advance",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2").disabled()).settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              assertEquals(1, fleet.published("nw").observedGeneration());
            }),
        row(
            "a change is held for all nodes while one is uninstalling the package",
            () -> {
              TestFleet fleet = done("n1", "n2");
              fleet
                  .entry("n2", "nw", P, Stage.UNINSTALL, StageState.IN_PROGRESS)
                  .ignore("n2", true);
              fleet.edit("nw", nw("2")).settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              assertEquals("config/complete", fleet.at("n1", "nw", P));
            }),
        row(
            "data too large for a ConfigMap is held before any node reruns config",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("x".repeat(1024 * 1024 + 1))).settle();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertFalse(fleet.gateOpen("nw", P));
              assertEquals("CONFIG_CHANGE_HELD", fleet.waitReason("", "p"));
            }),
        row(
            "a change is held for all nodes while one node's state is unreadable",
            () -> {
              TestFleet fleet = done("n1", "n2");
              NodeState good = fleet.view("n2").record("nw").state();
              fleet.record("n2", "nw", new NodeState.Unreadable("not JSON")).settle();
              fleet.edit("nw", nw("2")).settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              fleet.record("n2", "nw", good).settle();
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
            }));
  }

  static Stream<Arguments> writeOrder() {
    return ScenarioRow.table(
        row(
            "the ConfigMap is updated first, and config starts in a later reconcile",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2"));
              fleet.reconcile("nw");
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(
                  List.of("Package [p:1.0.0]: configMap keys [a] are delivered"),
                  events(fleet, "ConfigApplied"));
              assertEquals("config", fleet.settle().running("n1", "p"));
            }),
        row(
            "a change completes if the operator is killed after any write",
            () ->
                IntStream.range(0, 40)
                    .forEach(
                        writes -> {
                          TestFleet fleet = done("n1", "n2").edit("nw", nw("2"));
                          fleet.killAfter(writes).runToCompletion();
                          assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
                          assertEquals("config/complete", fleet.at("n1", "nw", P));
                          assertEquals("config/complete", fleet.at("n2", "nw", P));
                          assertEquals(Map.of(), fleet.published("nw").configUpdates());
                          assertEquals(
                              "2", ranConfigWith(fleet, "n1"), () -> "killed after " + writes);
                        })),
        row(
            "a change that fixes a failing node completes if the operator is killed after any write",
            () ->
                IntStream.range(0, 40)
                    .forEach(
                        writes -> {
                          TestFleet fleet = failingAtConfig().edit("nw", nw("2"));
                          fleet.killAfter(writes).runToCompletion();
                          assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
                          assertEquals("config/complete", fleet.at("n1", "nw", P));
                          assertEquals(Map.of(), fleet.published("nw").configUpdates());
                          assertEquals(
                              "2", ranConfigWith(fleet, "n1"), () -> "killed after " + writes);
                        })),
        row(
            "the result of a Job that ran with the old data is discarded",
            () -> {
              TestFleet fleet = failingAtConfig().edit("nw", nw("2"));
              fleet.reconcile("nw"); // updates the ConfigMap
              fleet.complete("n2", "p");
              fleet.settle();
              assertEquals("config/in_progress", fleet.at("n2", "nw", P));
              assertEquals("2", ranConfigWith(fleet, "n2"));
            }));
  }

  static Stream<Arguments> changesMidway() {
    return ScenarioRow.table(
        row(
            "a second edit during a change adds its keys to that change",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2"));
              reconcileTimes(fleet, 2);
              fleet.edit("nw", aNodeWright("nw").with(configured("3").config("b", "1"))).settle();
              assertEquals(Map.of("a", "3", "b", "1"), fleet.delivered("nw", P));
              assertEquals(Map.of("p", List.of("a", "b")), fleet.published("nw").configUpdates());
              assertEquals("3", ranConfigWith(fleet, "n1"));
            }),
        row(
            "a second change of the same key waits for the first to finish",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2")).settle();
              fleet.edit("nw", nw("3")).settle();
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
              fleet.complete("n1", "p").settle();
              assertEquals(Map.of("a", "3"), fleet.delivered("nw", P));
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a second change is merged into a first one that is failing",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2")).settle();
              fleet.failAttempt("n1", "p").settle();
              fleet.edit("nw", aNodeWright("nw").with(configured("2").config("b", "1"))).settle();
              assertEquals(Map.of("p", List.of("a", "b")), fleet.published("nw").configUpdates());
              assertEquals(Map.of("a", "2", "b", "1"), fleet.delivered("nw", P));
            }),
        row(
            "a pause stops a delivered edit until it is resumed",
            () -> {
              TestFleet fleet = done("n1", "n2").edit("nw", nw("2"));
              fleet.reconcile("nw");
              assertEquals(
                  List.of(), fleet.edit("nw", nw("2").paused()).settle().nodesWithRunningJobs());
              fleet.edit("nw", nw("2")).runToCompletion();
              assertEquals("2", ranConfigWith(fleet, "n1"));
            }),
        row(
            "a node whose record is unreadable during an edit catches up once it is repaired",
            () -> {
              TestFleet fleet = done("n1", "n2").edit("nw", nw("2"));
              fleet.reconcile("nw");
              NodeState good = fleet.view("n2").record("nw").state();
              fleet.record("n2", "nw", new NodeState.Unreadable("not JSON")).runToCompletion();
              assertEquals("1", ranConfigWith(fleet, "n2"));
              assertEquals(
                  "2", ranConfigWith(fleet.record("n2", "nw", good).runToCompletion(), "n2"));
            }),
        row(
            "a complete node that is selected again during a change also reruns config",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").label("gpu", "yes"))
                      .node(aNode("n2").label("gpu", "yes"))
                      .nodeWright(nw("1").selecting("gpu", "yes"))
                      .runToCompletion();
              fleet.relabel("n2", "gpu", "no").settle();
              fleet.edit("nw", nw("2").selecting("gpu", "yes"));
              reconcileTimes(fleet, 3);
              fleet.relabel("n2", "gpu", "yes").runToCompletion();
              assertEquals("2", ranConfigWith(fleet, "n2"));
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
            }),
        row(
            "an uninstall does not wait for a change that the node has not started",
            () -> {
              TestFleet fleet = enabled(false, "1").runToCompletion();
              fleet.edit("nw", nwEnabled(false, "2")).reconcile("nw");
              assertEquals(
                  "uninstall", fleet.edit("nw", nwEnabled(true, "2")).settle().running("n1", "p"));
              assertEquals("none", fleet.runToCompletion().at("n1", "nw", P));
            }),
        row(
            "deleting the NodeWright during a change abandons it and uninstalls the package",
            () -> {
              TestFleet fleet = enabled(false, "1").runToCompletion();
              fleet.edit("nw", nwEnabled(false, "2"));
              reconcileTimes(fleet, 2);
              fleet.delete("nw").runToCompletion();
              assertFalse(fleet.exists("nw"));
              assertEquals("none", fleet.at("n1", "nw", P));
            }),
        row(
            "a new version during a change replaces that change with its own config",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2"));
              reconcileTimes(fleet, 3);
              fleet
                  .edit("nw", aNodeWright("nw").with(aPackage("p", "2.0.0").config("a", "3")))
                  .runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", "p|2.0.0"));
              assertEquals(Map.of("a", "3"), fleet.delivered("nw", "p|2.0.0"));
              assertEquals(Map.of(), fleet.published("nw").configUpdates());
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
            }),
        row(
            "removing the package during a change discards the change",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2"));
              reconcileTimes(fleet, 2);
              fleet.edit("nw", aNodeWright("nw")).settle();
              assertEquals(Map.of(), fleet.published("nw").configUpdates());
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
              fleet.edit("nw", nw("2")).runToCompletion();
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
            }),
        row(
            "reverting a change midway restores the old data and leaves no annotation behind",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nw("2"));
              reconcileTimes(fleet, 2);
              fleet.edit("nw", nw("1")).runToCompletion();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              assertFalse(fleet.gateOpen("nw", P));
              assertEquals("config/complete", fleet.at("n1", "nw", P));
              assertEquals(Map.of(), fleet.published("nw").configUpdates());
            }));
  }

  static Stream<Arguments> edgeCases() {
    return ScenarioRow.table(
        row(
            "a deleted ConfigMap is recreated and no stage runs",
            () -> {
              TestFleet fleet = done("n1").loseConfigMaps().settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
            }),
        row(
            "a ConfigMap restored from a backup without an owner is adopted and updated",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .restoreConfigMap("nw", PackageRef.parse(P), new TreeMap<>(Map.of("a", "0")))
                      .nodeWright(nw("1"))
                      .settle();
              assertEquals(Map.of("a", "1"), fleet.configOfJob("n1", "p", Stage.APPLY));
              assertEquals(List.of(), events(fleet, "ConfigNotKnown"));
            }),
        row(
            "without a config digest, a package that is added again counts as complete and emits ConfigNotKnown",
            () -> {
              TestFleet fleet =
                  done("n1", "n2")
                      .withoutConfigDigests("nw")
                      .edit("nw", aNodeWright("nw"))
                      .settle();
              assertEquals(List.of(), fleet.configMaps());
              fleet.edit("nw", nw("2")).reconcile("nw");
              assertEquals(
                  List.of(
                      "Package [p:1.0.0]: node(s) n1, n2 were configured from a ConfigMap that no"
                          + " longer exists; run `package rerun p --stage config` if their config may differ"),
                  events(fleet, "ConfigNotKnown"));
              fleet.settle();
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
            }),
        row(
            "ConfigNotKnown is also emitted for nodes that were missing from the cache when the ConfigMap was created",
            () -> {
              TestFleet fleet = new TestFleet().nodeWright(nw("1")).settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              fleet.nodes("n1", "n2").entry("n1", "nw", P, Stage.CONFIG, StageState.COMPLETE);
              fleet.reconcile("nw");
              assertEquals(
                  List.of(
                      "Package [p:1.0.0]: node(s) n1 were configured from a ConfigMap that no longer"
                          + " exists; run `package rerun p --stage config` if their config may differ"),
                  events(fleet, "ConfigNotKnown"));
              fleet.settle().reconcile("nw");
              assertEquals(List.of(), events(fleet, "ConfigNotKnown"));
            }),
        row(
            "ConfigNotKnown is not emitted for a node that is selected again while the ConfigMap still exists",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").label("zone", "east"))
                      .nodeWright(nw("1").selecting("zone", "east"))
                      .runToCompletion();
              fleet.relabel("n1", "zone", "west").settle();
              assertEquals("0/0", fleet.published("nw").completeNodes());
              fleet.relabel("n1", "zone", "east").reconcile("nw");
              assertEquals(List.of(), events(fleet, "ConfigNotKnown"));
            }),
        row(
            "ConfigNotKnown is not emitted for a node that will run config anyway",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw("1")).settle();
              fleet.complete("n1", "p").settle();
              assertEquals("config", fleet.running("n1", "p"));
              fleet.edit("nw", aNodeWright("nw")).settle().edit("nw", nw("2")).reconcile("nw");
              assertEquals(List.of(), events(fleet, "ConfigNotKnown"));
              fleet.settle();
              assertEquals("config", fleet.running("n1", "p"));
            }),
        row(
            "ConfigNotKnown is emitted if the ConfigMap is deleted while config is running",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw("1")).settle();
              fleet.complete("n1", "p").settle();
              assertEquals("config", fleet.running("n1", "p"));
              fleet.withoutConfigDigests("nw").loseConfigMaps().reconcile("nw");
              assertEquals(1, events(fleet, "ConfigNotKnown").size());
              fleet.settle();
              assertEquals("config", fleet.running("n1", "p"));
            }),
        row(
            "ConfigNotKnown is emitted if the ConfigMap is deleted before a finished config stage is recorded",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw("1")).settle();
              fleet.complete("n1", "p").settle().complete("n1", "p");
              fleet.withoutConfigDigests("nw").loseConfigMaps().reconcile("nw");
              assertEquals(1, events(fleet, "ConfigNotKnown").size());
            }),
        row(
            "a config stage keeps running if its ConfigMap disappears while a change is held",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(nw("1")).settle();
              fleet.complete("n1", "p").settle();
              fleet.edit("nw", aNodeWright("nw").with(configured("1").config("b", "1"))).settle();
              assertEquals("config", fleet.running("n1", "p"));
              fleet.loseConfigMaps().reconcile("nw");
              assertEquals("config", fleet.running("n1", "p"));
            }),
        row(
            "a deselected node without a digest gets one, and catches up when it is selected again",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").label("zone", "east"))
                      .nodeWright(nw("1").selecting("zone", "east"))
                      .runToCompletion()
                      .withoutConfigDigests("nw");
              fleet.relabel("n1", "zone", "west").settle();
              fleet.edit("nw", nw("2").selecting("zone", "east")).settle();
              assertEquals(
                  "2", ranConfigWith(fleet.relabel("n1", "zone", "east").runToCompletion(), "n1"));
            }),
        row(
            "a manual edit of the ConfigMap is reverted and no stage runs",
            () -> {
              TestFleet fleet = done("n1");
              fleet.editConfigMap("nw", P, new TreeMap<>(Map.of("a", "mine"))).settle();
              assertEquals(Map.of("a", "1"), fleet.delivered("nw", P));
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
            }),
        row(
            "delivering a new key replaces a running Job",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1", "n2").nodeWright(nw("1")).settle();
              String before = fleet.job("n2", "p").orElseThrow().uid();
              fleet.complete("n1", "p").settle().failAttempt("n1", "p").settle();
              fleet.edit("nw", aNodeWright("nw").with(configured("1").config("b", "1"))).settle();
              assertEquals("apply/in_progress", fleet.at("n2", "nw", P));
              assertFalse(before.equals(fleet.job("n2", "p").orElseThrow().uid()));
              assertEquals(
                  List.of("a", "b"),
                  List.copyOf(fleet.built("n2", "p", Stage.APPLY).orElseThrow().configKeys()));
            }),
        row(
            "changing a key that has an interrupt runs config, interrupt and post-interrupt",
            () -> {
              TestFleet fleet = interrupting("1").runToCompletion();
              fleet.edit("nw", nwInterrupting("2")).runToCompletion();
              assertEquals("post-interrupt/complete", fleet.at("n1", "nw", P));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
              assertEquals(Map.of(), fleet.published("nw").configUpdates());
            }),
        row(
            "an uninstalled package does not hold a change, and can be reinstalled afterwards",
            () -> {
              TestFleet fleet = enabled(false, "1").runToCompletion();
              fleet.edit("nw", nwEnabled(true, "1")).runToCompletion();
              fleet.edit("nw", nwEnabled(true, "2")).settle();
              assertEquals(Map.of("a", "2"), fleet.delivered("nw", P));
              assertEquals(Map.of(), fleet.published("nw").configUpdates());
              fleet.edit("nw", nwEnabled(false, "2")).runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", P));
            }),
        row(
            "editing only configInterrupts runs nothing",
            () -> {
              TestFleet fleet = done("n1").edit("nw", nwInterrupting("1"));
              assertTrue(fleet.settle().nodesWithRunningJobs().isEmpty());
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }));
  }

  private static Fixtures.PackageBuilder configured(String value) {
    return aPackage("p", "1.0.0").config("a", value);
  }

  private static Fixtures.NodeWrightBuilder nw(String value) {
    return aNodeWright("nw").with(configured(value));
  }

  private static Fixtures.NodeWrightBuilder nwEnabled(boolean apply, String value) {
    return aNodeWright("nw").with(configured(value).uninstall(true, apply));
  }

  private static Fixtures.NodeWrightBuilder nwInterrupting(String value) {
    return aNodeWright("nw").with(configured(value).configInterrupt("a", Interrupt.Type.SERVICE));
  }

  private static TestFleet interrupting(String value) {
    return new TestFleet().nodes("n1").nodeWright(nwInterrupting(value));
  }

  private static TestFleet enabled(boolean apply, String value) {
    return new TestFleet().nodes("n1").nodeWright(nwEnabled(apply, value));
  }

  private static TestFleet done(String... nodes) {
    return new TestFleet().nodes(nodes).nodeWright(nw("1")).runToCompletion();
  }

  /// `n1` is complete and `n2` is running config.
  private static TestFleet halfDone() {
    TestFleet fleet = new TestFleet().nodes("n1", "n2").nodeWright(nw("1"));
    return fleet.runNodeToCompletion("n1").complete("n2", "p").settle();
  }

  /// Both nodes are running config, and an attempt on `n1` has failed.
  private static TestFleet failingAtConfig() {
    TestFleet fleet = new TestFleet().nodes("n1", "n2").nodeWright(nw("1")).settle();
    fleet.complete("n1", "p").complete("n2", "p").settle();
    return fleet.failAttempt("n1", "p").settle();
  }

  private static void reconcileTimes(TestFleet fleet, int count) {
    for (int i = 0; i < count; i++) {
      fleet.reconcile("nw");
    }
  }

  /// The value of key `a` with which the latest config Job of that node was built.
  private static String ranConfigWith(TestFleet fleet, String node) {
    return String.valueOf(fleet.configOfJob(node, "p", Stage.CONFIG).get("a"));
  }

  private static List<String> events(TestFleet fleet, String action) {
    return fleet.lastActions().stream()
        .filter(Action.RecordEvent.class::isInstance)
        .map(taken -> ((Action.RecordEvent) taken).event())
        .filter(event -> event.action().equals(action))
        .map(Action.Event::note)
        .toList();
  }
}
