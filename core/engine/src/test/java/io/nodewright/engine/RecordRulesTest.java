package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.lifecycle.Version;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// What is stored in a node's package records, in which order it is written, and the invariants
/// that depend on it.
class RecordRulesTest {

  private static final String P = "p|1.0.0";

  @ParameterizedTest(name = "{0}")
  @MethodSource({
    "writing",
    "completion",
    "depending",
    "invariants",
    "uninstallRequests",
    "agentImages"
  })
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> writing() {
    return ScenarioRow.table(
        row(
            "a lost status is rebuilt from the nodes and no stage runs",
            () -> {
              TestFleet fleet = oneNodeFleet().runToCompletion().loseStatus("nw").settle();
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
              assertEquals("1/1", fleet.published("nw").completeNodes());
            }),
        row(
            "a patch contains only the records that change",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.entry("n1", "nw", "q|1.0.0", Stage.CONFIG, StageState.COMPLETE);
              fleet.complete("n1", "p").reconcile("nw");
              assertEquals(List.of(new PackageRef("p", "1.0.0")), put(fleet));
            }),
        row(
            "the record and then the node metadata are written before the Job is created",
            () -> {
              TestFleet fleet = oneNodeFleet();
              List<Class<?>> order = List.of();
              while (order.stream().noneMatch(Action.CreateStageJob.class::equals)) {
                fleet.reconcile("nw");
                order = fleet.lastActions().stream().<Class<?>>map(Object::getClass).toList();
              }
              assertTrue(
                  order.indexOf(Action.PatchNode.class)
                      < order.indexOf(Action.WriteNodeMetadata.class));
              assertTrue(
                  order.indexOf(Action.WriteNodeMetadata.class)
                      < order.indexOf(Action.CreateStageJob.class));
            }),
        row(
            "a result is recorded before its Job is annotated as processed",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().complete("n1", "p");
              fleet.reconcile("nw");
              List<Class<?>> order =
                  fleet.lastActions().stream().<Class<?>>map(Object::getClass).toList();
              assertTrue(
                  order.indexOf(Action.PatchNode.class)
                      < order.indexOf(Action.MarkJobProcessed.class));
            }),
        row(
            "a new stage records the current image and resets the restart count",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().failAttempt("n1", "p").settle();
              fleet.complete("n1", "p").recordResults("nw");
              fleet.edit("nw", nw(aPackage("p", "1.0.0").image("other/p"))).settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertEquals(0, fleet.restarts("n1", "nw", P));
              assertEquals("other/p", image(fleet));
            }),
        row(
            "an edited image is neither run nor recorded for a complete package",
            () -> {
              TestFleet fleet = oneNodeFleet().runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").image("other/p"))).settle();
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
              assertEquals("example/p", image(fleet));
            }),
        row(
            "a package without a record counts as not installed",
            () -> {
              TestFleet fleet =
                  oneNodeFleet().runToCompletion().record("n1", "nw", NodeState.EMPTY).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a package does not start if its record would make the node's annotations too large",
            () -> {
              TestFleet fleet = oneNodeFleet();
              SortedMap<String, String> huge = new TreeMap<>(Map.of("x", "y".repeat(192 * 1024)));
              fleet.record("n1", "other", new NodeState.Unreadable(huge.toString())).settle();
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals("RECORD_TOO_LARGE", fleet.waitReason("n1", "p"));
              assertTrue(fleet.reconcile("nw").quiet());
              fleet.record("n1", "other", NodeState.EMPTY).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a node is not cordoned or drained for a package whose record would not fit",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(nw(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT)));
              fleet.pods().add(aPod("web"));
              SortedMap<String, String> huge = new TreeMap<>(Map.of("x", "y".repeat(192 * 1024)));
              fleet.record("n1", "other", new NodeState.Unreadable(huge.toString())).settle();
              assertEquals("schedulable", fleet.cordon("n1"));
              assertEquals(List.of(), fleet.pods().calls());
              assertEquals("RECORD_TOO_LARGE", fleet.waitReason("n1", "p"));
              fleet.record("n1", "other", NodeState.EMPTY).settle();
              assertEquals(List.of("evict web"), fleet.pods().calls());
            }),
        row(
            "a node's metadata ConfigMap is rewritten when only the packages change",
            () -> {
              TestFleet fleet = oneNodeFleet().runToCompletion();
              fleet.edit("nw", aNodeWright("nw")).reconcile("nw");
              assertEquals(1, count(fleet, Action.WriteNodeMetadata.class));
              assertTrue(fleet.settle().reconcile("nw").quiet());
            }),
        row(
            "node metadata is updated before a Job is resumed",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().edit("nw", nw().paused()).settle();
              fleet.edit("nw", nw()).reconcile("nw");
              List<Class<?>> order =
                  fleet.lastActions().stream().<Class<?>>map(Object::getClass).toList();
              int written = order.indexOf(Action.WriteNodeMetadata.class);
              assertTrue(written >= 0 && written < order.indexOf(Action.SuspendJob.class));
            }));
  }

  static Stream<Arguments> completion() {
    return ScenarioRow.table(
        row(
            "an uninstalled package does not keep its node from completing",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(enabled(true)).settle();
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "a node is not complete while a package is being uninstalled",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(enabled(false)).runToCompletion();
              fleet.edit("nw", enabled(true)).settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "a package that has only finished apply is not complete",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().edit("nw", nw().disabled());
              fleet.complete("n1", "p").settle();
              assertEquals("0/1", fleet.published("nw").completeNodes());
            }),
        row(
            "a timed-out package does not stop the other packages",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(twoPackages()).settle();
              fleet.failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              fleet.complete("n1", "q").settle();
              assertEquals("none", fleet.running("n1", "p"));
              assertEquals("config", fleet.running("n1", "q"));
            }),
        row(
            "a node outside the batch starts nothing",
            () -> {
              TestFleet fleet = oneNodeFleet().ignore("n1", true).settle();
              assertEquals("none", fleet.running("n1", "p"));
            }),
        row(
            "versions are ordered as semver, including short forms and a v prefix",
            () -> {
              assertTrue(Version.lower("1.2.3-rc.1", "1.2.3"));
              assertTrue(Version.lower("v1.9", "1.10.0"));
              assertFalse(Version.lower("1", "1.0.0"));
              assertFalse(Version.lower("1.0.0+a", "1.0.0+b"));
              assertFalse(Version.lower("2.0.0", "1.9.9"));
            }));
  }

  static Stream<Arguments> depending() {
    return ScenarioRow.table(
        row(
            "a missing dependency blocks the package and is reported",
            () -> {
              TestFleet fleet = fleet(aPackage("p", "1.0.0").dependsOn("gone", "1.0.0")).settle();
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals(
                  "DependencyMissing", fleet.condition("nw", "Blocked").orElseThrow().reason());
            }),
        row(
            "a dependency whose version differs from the spec's counts as missing",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(nw().with(aPackage("q", "1.0.0").dependsOn("p", "1.0")))
                      .runToCompletion();
              assertEquals("none", fleet.at("n1", "nw", "q|1.0.0"));
            }),
        row(
            "a complete package does not run again when its dependency is upgraded",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(chain("1.0.0")).runToCompletion();
              fleet.edit("nw", chain("2.0.0")).settle();
              assertEquals("upgrade", fleet.running("n1", "p"));
              assertEquals("none", fleet.running("n1", "q"));
              fleet.runToCompletion();
              assertEquals("config/complete", fleet.at("n1", "nw", "q|1.0.0"));
            }),
        row(
            "a package whose dependency starts an upgrade finishes its stage and then waits",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(chain("1.0.0")).settle();
              fleet.complete("n1", "p").settle().complete("n1", "p").settle();
              assertEquals("apply", fleet.running("n1", "q"));
              fleet.edit("nw", chain("2.0.0")).settle();
              assertEquals("apply", fleet.running("n1", "q"));
              fleet.complete("n1", "q").settle();
              assertEquals("apply/complete", fleet.at("n1", "nw", "q|1.0.0"));
              assertEquals("WAITS_FOR_DEPENDENCY", fleet.waitReason("n1", "q"));
            }),
        row(
            "all runnable packages start in one reconcile, in name order",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(twoPackages());
              List<String> created = List.of();
              while (created.isEmpty()) {
                fleet.reconcile("nw");
                created =
                    fleet.lastActions().stream()
                        .filter(Action.CreateStageJob.class::isInstance)
                        .map(action -> ((Action.CreateStageJob) action).job().key().ref().name())
                        .toList();
              }
              assertEquals(List.of("p", "q"), created);
            }),
        row(
            "packages in a dependency cycle never start, and that is reported",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .nodeWright(
                          aNodeWright("nw")
                              .with(aPackage("p", "1.0.0").dependsOn("q", "1.0.0"))
                              .with(aPackage("q", "1.0.0").dependsOn("p", "1.0.0")))
                      .settle();
              assertEquals(List.of(), fleet.jobNames());
              assertEquals("SPEC_UNUSABLE", fleet.waitReason("n1", "p"));
            }));
  }

  static Stream<Arguments> invariants() {
    return ScenarioRow.table(
        row(
            "the pod of an earlier failed attempt does not make a complete stage erroring",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().failAttempt("n1", "p").settle();
              fleet.complete("n1", "p").settle();
              fleet.jobNames().forEach(fleet::clearProcessed);
              fleet.settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
            }),
        row(
            "a package's next Job waits until the previous one is gone",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().deletionsTakeTime();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").env("A", "1"))).settle();
              assertEquals(1, fleet.jobNames().size());
              assertEquals("WAITS_FOR_JOB_TO_GO", fleet.waitReason("n1", "p"));
              fleet.deletionsEnd().settle();
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "the result of a Job that is being deleted is ignored",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().deletionsTakeTime();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").env("A", "1"))).settle();
              fleet.complete("n1", "p").settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              fleet.deletionsEnd().settle();
              assertEquals("apply", fleet.running("n1", "p"));
            }),
        row(
            "an uninstall never starts while another stage is in progress",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(enabled(false)).settle();
              fleet.edit("nw", enabled(true)).settle();
              assertEquals("apply/in_progress", fleet.at("n1", "nw", P));
              fleet.failAttempt("n1", "p").settle();
              assertEquals("apply/erroring", fleet.at("n1", "nw", P));
            }),
        row(
            "nothing starts while paused, disabled, ignored or unreadable",
            () -> {
              for (TestFleet held :
                  List.of(
                      oneNodeFleet().edit("nw", nw().paused()),
                      oneNodeFleet().edit("nw", nw().disabled()),
                      oneNodeFleet().ignore("n1", true),
                      oneNodeFleet().record("n1", "nw", new NodeState.Unreadable("not JSON")))) {
                assertEquals(List.of(), held.settle().jobNames());
              }
            }),
        row(
            "the record of a package that is not in the spec survives a pause, an upgrade and a deletion",
            () -> {
              TestFleet fleet = oneNodeFleet().settle();
              fleet.entry("n1", "nw", "q|9.9.9", Stage.APPLY, StageState.ERRORING);
              fleet.runToCompletion().edit("nw", nw().paused()).settle().edit("nw", nw()).settle();
              fleet.edit("nw", nw(aPackage("p", "2.0.0"))).runToCompletion().delete("nw").settle();
              assertFalse(fleet.exists("nw"));
              assertEquals("apply/erroring", fleet.at("n1", "nw", "q|9.9.9"));
            }),
        row(
            "a deletion leaves other NodeWrights' records alone",
            () -> {
              TestFleet fleet =
                  oneNodeFleet()
                      .nodeWright(aNodeWright("other").with(aPackage("p", "1.0.0")))
                      .runToCompletion();
              NodeRecord before = fleet.view("n1").record("other");
              fleet.delete("nw").settle();
              assertFalse(fleet.exists("nw"));
              assertEquals(before, fleet.view("n1").record("other"));
              assertTrue(fleet.view("n1").conditionsOf("other").present());
            }),
        row(
            "the finalizer stays until the uninstall has finished on every node",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1", "n2").nodeWright(enabled(false)).runToCompletion();
              fleet.delete("nw").settle();
              fleet.complete("n1", "p").settle();
              assertTrue(fleet.exists("nw"));
              assertEquals("uninstall/in_progress", fleet.at("n2", "nw", P));
              fleet.complete("n2", "p").settle();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "during a deletion, a running stage that lost its Job finishes before the uninstall",
            () -> {
              for (Stage stage : List.of(Stage.APPLY, Stage.CONFIG, Stage.POST_INTERRUPT)) {
                TestFleet fleet =
                    new TestFleet().nodes("n1").nodeWright(enabled(false)).runToCompletion();
                fleet.delete("nw").entry("n1", "nw", P, stage, StageState.IN_PROGRESS).settle();
                assertEquals(stage.word(), fleet.running("n1", "p"));
                fleet.complete("n1", "p").settle();
                assertEquals("uninstall", fleet.running("n1", "p"));
                fleet.complete("n1", "p").settle();
                assertFalse(fleet.exists("nw"));
              }
            }),
        row(
            "during a deletion, a node frees its slot even if packages without uninstall are incomplete",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(
                          aNodeWright("nw")
                              .with(aPackage("p", "1.0.0").uninstall(true, false))
                              .with(aPackage("q", "1.0.0"))
                              .budget(new Budget.Count(1)))
                      .runToCompletion();
              fleet.entry("n1", "nw", "q|1.0.0", Stage.APPLY, StageState.COMPLETE);
              fleet.delete("nw").settle();
              fleet.complete("n1", "p").settle();
              fleet.complete("n2", "p").settle();
              assertFalse(fleet.exists("nw"));
            }),
        row(
            "observedGeneration advances only on completion",
            () -> {
              TestFleet fleet = oneNodeFleet().runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "2.0.0")));
              for (int i = 0; i < 12; i++) {
                fleet.reconcile("nw");
                assertTrue(
                    fleet.published("nw").status() == Status.COMPLETE
                        || fleet.published("nw").observedGeneration() == 1);
              }
              fleet.runToCompletion();
              assertEquals(2, fleet.published("nw").observedGeneration());
            }),
        row(
            "nothing else is written before the finalizer is added",
            () -> {
              TestFleet fleet = oneNodeFleet();
              fleet.reconcile("nw");
              assertEquals(1, fleet.lastActions().size());
              assertTrue(fleet.nodeWright("nw").finalizer());
            }),
        row(
            "a blocked deletion is reported once",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(enabled(false)).runToCompletion();
              fleet.edit("nw", enabled(false).paused()).settle().delete("nw");
              fleet.reconcile("nw");
              assertEquals(1, events(fleet, "Finalize").size());
              fleet.reconcile("nw");
              assertEquals(0, events(fleet, "Finalize").size());
            }));
  }

  static Stream<Arguments> uninstallRequests() {
    return ScenarioRow.table(
        row(
            "uninstalling a package that no node has is reported once per generation",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").nodeWright(enabled(true));
              int emitted = 0;
              for (int i = 0; i < 10; i++) {
                fleet.reconcile("nw");
                emitted += events(fleet, "UninstallNothingRecorded").size();
              }
              assertEquals(1, emitted);
            }),
        row(
            "a completed uninstall does not emit UninstallNothingRecorded",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(enabled(false)).runToCompletion();
              fleet.edit("nw", enabled(true));
              int emitted = 0;
              for (int i = 0; i < 10; i++) {
                fleet.reconcile("nw");
                emitted += events(fleet, "UninstallNothingRecorded").size();
                fleet.job("n1", "p").ifPresent(_ -> fleet.complete("n1", "p"));
              }
              assertEquals("none", fleet.at("n1", "nw", P));
              assertEquals(0, emitted);
            }),
        row(
            "an uninstall finishes although the version changes, and nothing is installed",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(enabled(false)).runToCompletion();
              String job =
                  fleet.edit("nw", enabled(true)).settle().job("n1", "p").orElseThrow().uid();
              fleet.edit("nw", nw(aPackage("p", "2.0.0").uninstall(true, true))).settle();
              assertEquals(job, fleet.job("n1", "p").orElseThrow().uid());
              assertEquals(Map.of(), fleet.complete("n1", "p").settle().entries("n1", "nw"));
              assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
            }),
        row(
            "a deletion continues once an unreadable record is repaired",
            () -> {
              TestFleet fleet = oneNodeFleet().runToCompletion();
              NodeState good = fleet.view("n1").record("nw").state();
              fleet.record("n1", "nw", new NodeState.Unreadable("not JSON")).delete("nw").settle();
              assertEquals(
                  "MalformedNodeState",
                  fleet.condition("nw", "DeletionBlocked").orElseThrow().reason());
              fleet.record("n1", "nw", good).settle();
              assertFalse(fleet.exists("nw"));
            }));
  }

  static Stream<Arguments> agentImages() {
    return ScenarioRow.table(
        row(
            "a new agent image replaces the Job of a running stage",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().complete("n1", "p").settle();
              String before = fleet.job("n1", "p").orElseThrow().uid();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").agentImage("example/agent:8"))).settle();
              assertEquals("config/in_progress", fleet.at("n1", "nw", P));
              assertFalse(before.equals(fleet.job("n1", "p").orElseThrow().uid()));
            }),
        row(
            "a new agent image runs nothing for a complete package",
            () -> {
              TestFleet fleet = oneNodeFleet().runToCompletion();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").agentImage("example/agent:8"))).settle();
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
            }),
        row(
            "a new agent image restarts a timed-out stage",
            () -> {
              TestFleet fleet = oneNodeFleet().settle().failAttempt("n1", "p").settle();
              fleet.failJob("n1", "p", "BackoffLimitExceeded").settle();
              fleet.edit("nw", nw(aPackage("p", "1.0.0").agentImage("example/agent:8"))).settle();
              assertEquals("apply", fleet.running("n1", "p"));
              assertTrue(fleet.wait(Duration.ofMinutes(1)).reconcile("nw").quiet());
            }));
  }

  private static Fixtures.NodeWrightBuilder nw(Fixtures.PackageBuilder spec) {
    return aNodeWright("nw").with(spec);
  }

  private static Fixtures.NodeWrightBuilder nw() {
    return nw(aPackage("p", "1.0.0"));
  }

  private static Fixtures.NodeWrightBuilder enabled(boolean apply) {
    return nw(aPackage("p", "1.0.0").uninstall(true, apply));
  }

  private static Fixtures.NodeWrightBuilder twoPackages() {
    return nw().with(aPackage("q", "1.0.0"));
  }

  private static Fixtures.NodeWrightBuilder chain(String version) {
    return nw(aPackage("p", version)).with(aPackage("q", "1.0.0").dependsOn("p", version));
  }

  private static TestFleet fleet(Fixtures.PackageBuilder spec) {
    return new TestFleet().nodes("n1").nodeWright(nw(spec));
  }

  private static TestFleet oneNodeFleet() {
    return fleet(aPackage("p", "1.0.0"));
  }

  private static String image(TestFleet fleet) {
    return fleet.entries("n1", "nw").values().stream().findFirst().orElseThrow().image();
  }

  private static List<PackageRef> put(TestFleet fleet) {
    return fleet.lastActions().stream()
        .filter(Action.PatchNode.class::isInstance)
        .flatMap(action -> ((Action.PatchNode) action).edits().stream())
        .filter(NodeEdit.PutRecords.class::isInstance)
        .flatMap(edit -> ((NodeEdit.PutRecords) edit).put().keySet().stream())
        .toList();
  }

  private static int count(TestFleet fleet, Class<? extends Action> kind) {
    return (int) fleet.lastActions().stream().filter(kind::isInstance).count();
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
