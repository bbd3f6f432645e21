package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.ScenarioRow.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.Toleration;
import io.nodewright.engine.status.PublishedStatus.CompartmentStatus;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Node selection, interruption budgets, batch membership, node order, and ordering between
/// NodeWrights.
class RolloutRulesTest {

  private static final Taint NOT_READY = new Taint("node.kubernetes.io/not-ready", "", "NoExecute");

  @ParameterizedTest(name = "{0}")
  @MethodSource({"selecting", "budgets", "nodeOrder", "ordering"})
  void rule(String rule, Executable scenario) throws Throwable {
    scenario.execute();
  }

  static Stream<Arguments> selecting() {
    return ScenarioRow.table(
        row(
            "without a selector every node is in scope and admitted at once",
            () ->
                assertEquals(
                    List.of("n1", "n2", "n3", "n4", "n5"),
                    fleet(5).settle().nodesWithRunningJobs())),
        row(
            "a node that is relabelled to match the selector starts",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1"))
                      .nodeWright(nw().selecting("gpu", "yes"))
                      .settle();
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
              fleet.relabel("n1", "gpu", "yes").settle();
              assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
            }),
        row(
            "a batch member that is deselected between stages leaves the batch",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").label("gpu", "yes"))
                      .nodeWright(nw().selecting("gpu", "yes"))
                      .settle();
              fleet.complete("n1", "p").recordResults("nw");
              fleet.relabel("n1", "gpu", "no").settle();
              assertFalse(fleet.published("nw").nodePriority().containsKey("n1"));
              assertEquals(1, fleet.published("nw").nodeOrderOffset());
              assertEquals("apply/complete", fleet.at("n1", "nw", "p|1.0.0"));
            }),
        row(
            "the ignore label blocks an unfinished node, and a condition names it",
            () -> {
              TestFleet fleet =
                  new TestFleet().node(aNode("n1").ignored()).nodeWright(nw()).settle();
              assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
              assertEquals(
                  "Node [n1] has ignore label set. Skipping.",
                  fleet.condition("nw", "NodesIgnored").orElseThrow().message());
              assertTrue(fleet.condition("nw", "NodesIgnored").orElseThrow().holds());
            }),
        row(
            "an ignored batch member gives up its slot but keeps its Job",
            () -> {
              TestFleet fleet = fleet(3, new Budget.Count(1)).settle();
              assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
              fleet.ignore("n1", true).settle();
              assertEquals(List.of("n1", "n2"), fleet.nodesWithRunningJobs());
            }),
        row(
            "a node that is no longer ignored resumes before new nodes",
            () -> {
              TestFleet fleet = fleet(3, new Budget.Count(1)).settle();
              fleet.ignore("n1", true).settle().complete("n1", "p").settle();
              fleet.ignore("n1", false).settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n2", "nw"));
              fleet.runNodeToCompletion("n2");
              assertEquals("config", fleet.running("n1", "p"));
              assertEquals("none", fleet.running("n3", "p"));
            }),
        row(
            "a node that yielded to another NodeWright waits for the node that took its slot",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").label("first", "yes"))
                      .nodes("n2", "n3")
                      .nodeWright(nw().priority(20).budget(new Budget.Count(1)))
                      .settle();
              assertEquals("apply", fleet.running("n1", "p"));
              fleet.nodeWright(other().priority(10).selecting("first", "yes"));
              fleet.complete("n1", "p").settle();
              assertEquals("apply", fleet.running("n2", "p"), "n1 gave up its slot");
              fleet.runNodeToCompletion("n1");
              assertEquals("config/complete", fleet.at("n1", "other", "q|1.0.0"));
              assertEquals("apply/complete", fleet.at("n1", "nw", "p|1.0.0"));
              assertEquals("none", fleet.running("n1", "p"), "n2 is in progress");
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.published("nw").status());
            }),
        row(
            "with sequencing: all, an ignored node holds back later NodeWrights",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").ignored())
                      .nodes("n2")
                      .nodeWright(nw().priority(10).sequencing(Sequencing.ALL))
                      .nodeWright(other().priority(20))
                      .runToCompletion();
              assertEquals("none", fleet.at("n2", "other", "q|1.0.0"));
              assertEquals(Status.WAITING, fleet.published("other").status());
            }),
        row(
            "an untolerated taint blocks the node, which still counts as matched",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").taint("x", "y", "NoSchedule"))
                      .nodeWright(nw())
                      .settle();
              assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
              assertEquals(
                  "Node [n1] has taints that are not tolerable. Skipping.",
                  fleet.condition("nw", "TaintNotTolerable").orElseThrow().message());
              assertEquals(1, compartment(fleet).matched());
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
            }),
        row(
            "a tainted node is admitted once the taint is tolerated",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").taint("x", "y", "NoSchedule"))
                      .nodeWright(nw())
                      .settle();
              fleet.edit("nw", nw().tolerating(new Toleration("x", "Exists", "", "", -1))).settle();
              assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
              assertEquals(
                  "All nodes have tolerable taints.",
                  fleet.condition("nw", "TaintNotTolerable").orElseThrow().message());
            }),
        row(
            "PreferNoSchedule never blocks",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").taint("x", "", "PreferNoSchedule"))
                      .nodeWright(nw())
                      .settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
            }),
        row(
            "a running batch member that becomes NotReady keeps its slot",
            () -> {
              TestFleet fleet = fleet(2, new Budget.Count(1)).settle();
              fleet.taint("n1", NOT_READY).settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
            }),
        row(
            "a NotReady batch member keeps its slot across a version change",
            () -> {
              TestFleet fleet = fleet(2, new Budget.Count(1)).settle();
              fleet.taint("n1", NOT_READY);
              fleet.edit("nw", nw().budget(new Budget.Count(1)).with(aPackage("p", "2.0.0")));
              fleet.settle();
              assertEquals(Status.IN_PROGRESS, fleet.status("n1", "nw"));
              assertEquals(Status.WAITING, fleet.status("n2", "nw"));
            }),
        row(
            "a NotReady node is not admitted",
            () -> {
              TestFleet fleet = new TestFleet().nodes("n1").taint("n1", NOT_READY);
              fleet.nodeWright(nw()).settle();
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
              assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
            }),
        row(
            "a permanently failed node stays erroring when it becomes NotReady",
            () -> {
              TestFleet fleet = fleet(1).settle();
              fail(fleet, "n1");
              fleet.taint("n1", NOT_READY).settle();
              assertEquals(Status.ERRORING, fleet.status("n1", "nw"));
            }));
  }

  static Stream<Arguments> budgets() {
    return ScenarioRow.table(
        row(
            "no node is admitted while the pod of a deleted Job uses up the budget",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(nw().budget(new Budget.Count(1)).with(aPackage("p", "1.0.0")))
                      .settle();
              assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
              fleet.loseJob("n1", "p").reset("n1", "nw").resetRollout("nw").settle();
              assertEquals(Map.of(), fleet.published("nw").nodePriority());
              fleet.deletionsEnd().settle();
              assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
            }),
        row(
            "ten percent of five nodes is one",
            () -> assertEquals(1, ceiling(fleet(5, new Budget.Percent(10))))),
        row(
            "ignored nodes count towards a percentage budget",
            () -> {
              TestFleet fleet = fleet(10, new Budget.Percent(25));
              fleet.ignore("n1", true).ignore("n2", true);
              assertEquals(2, ceiling(fleet));
            }),
        row(
            "a count budget admits that many nodes",
            () -> {
              TestFleet fleet = fleet(6, new Budget.Count(3)).settle();
              assertEquals(List.of("n1", "n2", "n3"), fleet.nodesWithRunningJobs());
              assertEquals(6, compartment(fleet).matched());
              assertEquals(3, compartment(fleet).ceiling());
            }),
        row(
            "nothing is admitted while a member of the batch runs",
            () -> {
              TestFleet fleet = fleet(6, new Budget.Count(3)).settle().runNodeToCompletion("n1");
              assertEquals(List.of("n2", "n3"), fleet.nodesWithRunningJobs());
            }),
        row(
            "a failed node counts as finished for its batch and does not stop the rollout",
            () -> {
              TestFleet fleet = fleet(6, new Budget.Count(3)).settle();
              fail(fleet, "n1");
              fleet.runNodeToCompletion("n2").runNodeToCompletion("n3");
              assertEquals(List.of("n4", "n5", "n6"), fleet.nodesWithRunningJobs());
              BatchState batch = compartment(fleet).batch();
              assertEquals(2, batch.currentBatch());
              assertTrue(batch.lastBatchFailed());
              assertFalse(batch.shouldStop());
            }),
        row(
            "a count of 0 admits no node",
            () -> {
              TestFleet fleet = fleet(2, new Budget.Count(0)).settle();
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
              assertEquals(0, compartment(fleet).ceiling());
            }),
        row(
            "a failed attempt that is being retried does not end the batch",
            () -> {
              TestFleet fleet = fleet(4, new Budget.Count(1)).settle();
              fleet.failAttempt("n1", "p").settle();
              assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
              assertEquals(1, compartment(fleet).batch().currentBatch());
            }),
        row(
            "without a failure threshold a rollout never stops",
            () -> {
              TestFleet fleet = fleet(4, new Budget.Count(1)).settle();
              for (int i = 1; i <= 4; i++) {
                fail(fleet, "n" + i);
              }
              assertFalse(compartment(fleet).batch().shouldStop());
              assertEquals(Status.ERRORING, fleet.published("nw").status());
            }),
        row(
            "a batch whose nodes are all blocked is refilled and keeps its number",
            () -> {
              TestFleet fleet = fleet(4, new Budget.Count(2)).settle();
              fleet.ignore("n1", true).ignore("n2", true).settle();
              assertTrue(fleet.nodesWithRunningJobs().containsAll(List.of("n3", "n4")));
              assertEquals(1, compartment(fleet).batch().currentBatch());
            }),
        row(
            "blocked members are left out of the score",
            () -> {
              TestFleet fleet = fleet(3, new Budget.Count(2)).settle();
              fleet.ignore("n1", true).settle().runNodeToCompletion("n2");
              assertEquals(2, compartment(fleet).batch().currentBatch());
              assertFalse(compartment(fleet).batch().lastBatchFailed());
            }),
        row(
            "repeating a reconcile admits and scores nothing twice",
            () -> {
              TestFleet fleet = fleet(6, new Budget.Count(2)).settle();
              assertTrue(fleet.reconcile("nw").quiet());
              assertEquals(List.of("n1", "n2"), fleet.nodesWithRunningJobs());
              fleet.runNodeToCompletion("n1").runNodeToCompletion("n2");
              assertEquals(2, compartment(fleet).batch().currentBatch());
              assertTrue(fleet.reconcile("nw").quiet());
            }),
        row(
            "no stage starts before the batch membership is stored",
            () -> {
              TestFleet fleet = fleet(2);
              fleet.reconcile("nw");
              fleet.reconcile("nw");
              Decision admits = fleet.reconcile("nw");
              assertTrue(
                  admits.own().stream()
                      .anyMatch(
                          a ->
                              a instanceof Action.WriteStatus w
                                  && w.status().nodePriority().size() == 2
                                  && w.urgent()));
              assertTrue(
                  admits.nodes().stream()
                      .flatMap(n -> n.actions().stream())
                      .noneMatch(a -> a instanceof Action.CreateStageJob));
              assertEquals(List.of("n1", "n2"), fleet.settle().nodesWithRunningJobs());
            }),
        row(
            "a new node waits for the next batch only if the budget is limited",
            () -> {
              TestFleet all = fleet(2).settle().nodes("n3").settle();
              assertEquals(List.of("n1", "n2", "n3"), all.nodesWithRunningJobs());
              TestFleet two = fleet(2, new Budget.Count(2)).settle().nodes("n3").settle();
              assertEquals(List.of("n1", "n2"), two.nodesWithRunningJobs());
            }),
        row(
            "a finished node leaves the batch without an urgent status write",
            () -> {
              TestFleet fleet = fleet(3).settle().complete("n1", "p").settle().complete("n1", "p");
              for (int round = 0; fleet.published("nw").nodePriority().size() == 3; round++) {
                assertTrue(round < 5);
                assertTrue(
                    fleet.reconcile("nw").own().stream()
                        .noneMatch(a -> a instanceof Action.WriteStatus w && w.urgent()));
              }
              assertEquals(Set.of("n2", "n3"), fleet.published("nw").nodePriority().keySet());
            }),
        row(
            "a version change respects the budget",
            () -> {
              TestFleet fleet = fleet(10, new Budget.Count(2)).runToCompletion();
              fleet
                  .edit(
                      "nw",
                      aNodeWright("nw").with(aPackage("p", "2.0.0")).budget(new Budget.Count(2)))
                  .settle();
              assertEquals(2, fleet.nodesWithRunningJobs().size());
            }),
        row(
            "serial limits packages, not nodes",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2", "n3")
                      .nodeWright(nw().with(aPackage("q", "1.0.0")).serial())
                      .settle();
              assertEquals(List.of("n1", "n2", "n3"), fleet.nodesWithRunningJobs());
              assertEquals(3, fleet.jobNames().size());
            }));
  }

  static Stream<Arguments> nodeOrder() {
    return ScenarioRow.table(
        row(
            "a node keeps its order number while others complete",
            () -> {
              TestFleet fleet = fleet(3).settle();
              fleet.runNodeToCompletion("n1");
              fleet.complete("n2", "p").settle();
              assertEquals(1, order(fleet, "n2"));
            }),
        row(
            "completed nodes leave nodePriority and increase nodeOrderOffset",
            () -> {
              TestFleet fleet = fleet(2).runToCompletion();
              assertEquals(2, fleet.published("nw").nodeOrderOffset());
              assertTrue(fleet.published("nw").nodePriority().isEmpty());
            }),
        row(
            "a node that joins later gets the next order number",
            () -> {
              TestFleet fleet = fleet(2).runToCompletion().nodes("n3").settle();
              assertEquals(2, order(fleet, "n3"));
            }),
        row(
            "a version change restarts the order at 0",
            () -> {
              TestFleet fleet = fleet(2).runToCompletion();
              fleet.edit("nw", aNodeWright("nw").with(aPackage("p", "2.0.0"))).settle();
              assertEquals(0, fleet.built("n1", "p", Stage.UPGRADE).orElseThrow().nodeOrder());
            }),
        row(
            "nodes get an order number even without a policy",
            () -> assertEquals(1, order(fleet(2).settle(), "n2"))),
        row(
            "a completed rollout resets its batches",
            () -> {
              TestFleet fleet = fleet(3, new Budget.Count(1)).runToCompletion();
              assertEquals(BatchState.FIRST, compartment(fleet).batch());
              assertEquals(100, compartment(fleet).progressPercent());
            }));
  }

  static Stream<Arguments> ordering() {
    return ScenarioRow.table(
        row(
            "a lower priority number goes first on each node",
            () -> {
              TestFleet fleet = two(10, 20).settle();
              assertEquals("none", fleet.at("n1", "other", "q|1.0.0"));
              assertEquals(Status.WAITING, fleet.status("n1", "other"));
              fleet.runToCompletion();
              assertEquals(Status.COMPLETE, fleet.status("n1", "other"));
            }),
        row(
            "equal priorities are ordered by name",
            () -> {
              TestFleet fleet = two(10, 10).settle();
              assertEquals("apply", fleet.running("n1", "p"), "nw comes before other");
              assertEquals("none", fleet.running("n1", "q"));
            }),
        row(
            "sequencing: all holds back later NodeWrights until every node is complete",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(nw().priority(10).sequencing(Sequencing.ALL))
                      .nodeWright(other().priority(20))
                      .settle()
                      .runNodeToCompletion("n1");
              assertEquals("none", fleet.running("n1", "q"));
              assertEquals(Status.WAITING, fleet.published("other").status());
            }),
        row(
            "with sequencing: all, a deleted node holds back later NodeWrights until its own has reconciled",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(nw().priority(10).sequencing(Sequencing.ALL))
                      .nodeWright(other().priority(20))
                      .settle()
                      .runNodeToCompletion("n1")
                      .deleteNode("n2");
              fleet.reconcile("other");
              assertEquals("none", fleet.running("n1", "q"));
              fleet.settle();
              assertEquals("apply", fleet.running("n1", "q"));
            }),
        row(
            "sequencing: all also holds back nodes that the NodeWright does not select",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1")
                      .node(aNode("n2").label("gpu", "yes"))
                      .nodeWright(
                          nw().priority(10).sequencing(Sequencing.ALL).selecting("gpu", "yes"))
                      .nodeWright(other().priority(20))
                      .settle();
              assertEquals("none", fleet.running("n1", "q"));
            }),
        row(
            "a disabled NodeWright with sequencing: all holds back nothing",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(nw().priority(10).sequencing(Sequencing.ALL).disabled())
                      .nodeWright(other().priority(20))
                      .settle();
              assertEquals("apply", fleet.running("n1", "q"));
            }),
        row(
            "a paused NodeWright holds back later ones even on nodes where it is complete",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(nw().priority(10)).runToCompletion();
              fleet
                  .edit("nw", nw().priority(10).paused())
                  .nodeWright(other().priority(20))
                  .settle();
              assertEquals("none", fleet.running("n1", "q"));
            }),
        row(
            "a paused NodeWright does not hold back nodes that it does not select",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").label("gpu", "yes"))
                      .nodes("n2")
                      .nodeWright(nw().priority(10).selecting("gpu", "yes").paused())
                      .nodeWright(other().priority(20))
                      .settle();
              assertEquals("apply", fleet.running("n2", "q"));
              assertEquals("none", fleet.running("n1", "q"));
            }),
        row(
            "an ignored node that waits for an earlier NodeWright has the status blocked",
            () -> {
              TestFleet fleet = two(10, 20).settle().ignore("n1", true).settle();
              assertEquals(Status.BLOCKED, fleet.status("n1", "other"));
              fleet.ignore("n1", false).settle();
              assertEquals(Status.WAITING, fleet.status("n1", "other"));
            }),
        row(
            "a node that waits for an earlier NodeWright takes no slot in a batch",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .node(aNode("n1").label("gpu", "yes"))
                      .nodes("n2")
                      .nodeWright(nw().priority(10).selecting("gpu", "yes"))
                      .nodeWright(other().priority(20).budget(new Budget.Count(1)))
                      .settle();
              assertEquals("apply", fleet.running("n2", "q"));
            }),
        row(
            "a terminating NodeWright holds back only the nodes where it has something to uninstall",
            () -> {
              TestFleet fleet =
                  new TestFleet()
                      .nodes("n1", "n2")
                      .nodeWright(removable().budget(new Budget.Count(1)))
                      .nodeWright(other().priority(20))
                      .settle();
              fleet.complete("n1", "p").settle(); // n1 is incomplete and n2 has not started
              fleet.delete("nw").settle();
              fleet.complete("n1", "p").settle();
              assertEquals("uninstall", fleet.running("n1", "p"));
              assertEquals("none", fleet.running("n1", "q"));
              assertEquals("apply", fleet.running("n2", "q"));
              fleet.complete("n1", "p").settle();
              fleet.complete("n2", "q").settle().complete("n2", "q").settle(); // ends the batch
              assertEquals("apply", fleet.running("n1", "q"));
            }),
        row(
            "a terminating NodeWright holds back a node until its record is readable",
            () -> {
              TestFleet fleet =
                  new TestFleet().nodes("n1").nodeWright(removable()).runToCompletion();
              fleet.record("n1", "nw", new NodeState.Unreadable("not JSON"));
              fleet.delete("nw").nodeWright(other().priority(20)).settle();
              assertEquals("none", fleet.running("n1", "q"));
              fleet.record("n1", "nw", NodeState.EMPTY).settle();
              assertEquals("uninstall", fleet.running("n1", "p"));
              assertEquals("apply", fleet.complete("n1", "p").settle().running("n1", "q"));
            }),
        row(
            "a node that is paused during a stage keeps its slot",
            () -> {
              TestFleet fleet = fleet(2, new Budget.Count(1)).settle();
              fleet.edit("nw", nw().budget(new Budget.Count(1)).paused()).settle();
              assertTrue(fleet.job("n1", "p").orElseThrow().suspended());
              assertTrue(fleet.published("nw").nodePriority().containsKey("n1"));
            }),
        row(
            "after disabling, the running Job finishes and no further stage starts",
            () -> {
              TestFleet fleet = fleet(1).settle().edit("nw", nw().disabled()).settle();
              fleet.complete("n1", "p").settle();
              assertEquals(List.of(), fleet.nodesWithRunningJobs());
            }));
  }

  private static Fixtures.NodeWrightBuilder nw() {
    return aNodeWright("nw").with(aPackage("p", "1.0.0"));
  }

  private static Fixtures.NodeWrightBuilder removable() {
    return aNodeWright("nw").with(aPackage("p", "1.0.0").uninstall(true, false)).priority(10);
  }

  private static Fixtures.NodeWrightBuilder other() {
    return aNodeWright("other").with(aPackage("q", "1.0.0"));
  }

  private static TestFleet fleet(int nodes) {
    return fleet(nodes, new Budget.Unset());
  }

  private static TestFleet fleet(int nodes, Budget budget) {
    TestFleet fleet = new TestFleet();
    for (int i = 1; i <= nodes; i++) {
      fleet.nodes("n" + i);
    }
    return fleet.nodeWright(nw().budget(budget));
  }

  private static TestFleet two(int first, int second) {
    return new TestFleet()
        .nodes("n1")
        .nodeWright(nw().priority(first))
        .nodeWright(other().priority(second));
  }

  private static void fail(TestFleet fleet, String node) {
    fleet.failAttempt(node, "p").failJob(node, "p", "BackoffLimitExceeded").settle();
  }

  private static CompartmentStatus compartment(TestFleet fleet) {
    return Objects.requireNonNull(fleet.published("nw").compartments().get("__default__"));
  }

  private static int ceiling(TestFleet fleet) {
    return compartment(fleet.settle()).ceiling();
  }

  private static int order(TestFleet fleet, String node) {
    return fleet.jobs().stream()
        .filter(job -> job.unfinished() && job.key().node().equals(node))
        .map(job -> fleet.built(node, "p", job.key().stage()).orElseThrow().nodeOrder())
        .findFirst()
        .orElseThrow();
  }
}
