package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which `SKYHOOK_NODE_ORDER` each node's Jobs get.
class NodeOrdersTest {

  private final TestFleet fleet = new TestFleet().nodes("n1", "n2", "n3");

  private static Fixtures.NodeWrightBuilder oneByOne(String version) {
    return aNodeWright("nw").budget(new Budget.Count(1)).with(aPackage("p", version));
  }

  private List<Integer> orders(String packageName, Stage stage) {
    return Stream.of("n1", "n2", "n3")
        .map(node -> fleet.built(node, packageName, stage).map(StageJob::nodeOrder).orElse(-1))
        .toList();
  }

  @Test
  void tiesAreBrokenByName() {
    fleet.nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0"))).runToCompletion();
    assertEquals(List.of(0, 1, 2), orders("p", Stage.APPLY));
    assertEquals(List.of(0, 1, 2), orders("p", Stage.CONFIG));
  }

  @Test
  void theFirstNodeToStartGetsZero() {
    fleet.pods().add(aPod("trainer").label("job", "training"));
    fleet
        .nodeWright(
            aNodeWright("nw")
                .protecting("job", "training")
                .with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.NOOP)))
        .runToCompletion();
    assertEquals(List.of(-1, 0, 1), orders("p", Stage.APPLY));
  }

  @Test
  void aLostStatusChangesNothing() {
    fleet
        .nodeWright(oneByOne("1.0.0"))
        .runNodeToCompletion("n1")
        .loseStatus("nw")
        .runToCompletion();
    assertEquals(List.of(0, 1, 2), orders("p", Stage.CONFIG));
  }

  @Test
  void anotherPackageStartsFromZeroWithoutRestartingThisOne() {
    fleet.nodeWright(oneByOne("1.0.0")).runNodeToCompletion("n1");
    fleet.edit("nw", oneByOne("1.0.0").with(aPackage("q", "1.0.0"))).runToCompletion();
    assertEquals(List.of(0, 1, 2), orders("p", Stage.CONFIG));
    assertEquals(List.of(1, 0, 2), orders("q", Stage.APPLY));
  }

  @Test
  void aRerunKeepsItsNumber() {
    fleet
        .nodeWright(oneByOne("1.0.0"))
        .runToCompletion()
        .reset("n1", "nw")
        .reset("n3", "nw")
        .runToCompletion();
    assertEquals(List.of(0, 1, 2), orders("p", Stage.APPLY));
  }

  @Test
  void aResetOfAllNodesByAnyPluginStartsFromZero() {
    fleet.nodeWright(oneByOne("1.0.0")).runToCompletion().ignore("n1", true);
    fleet
        .reset("n1", "nw")
        .reset("n2", "nw")
        .reset("n3", "nw")
        .runToCompletion()
        .ignore("n1", false)
        .runToCompletion();
    assertEquals(List.of(2, 0, 1), orders("p", Stage.APPLY));
  }

  @Test
  void aResetThatHasReachedOneNodeStartsFromZero() {
    fleet.nodeWright(oneByOne("1.0.0")).runToCompletion().reset("n3", "nw");
    fleet
        .patch(
            "n3",
            "nw",
            new NodeEdit.PutRolloutRecord(RolloutRecord.NONE.withOrder("p", NodeOrder.reset(1))))
        .settle();
    assertEquals(0, orders("p", Stage.APPLY).getLast());
  }

  @Test
  void zeroStaysTakenWhenTheFirstNodeIsDeleted() {
    fleet.nodeWright(oneByOne("1.0.0")).settle().deleteNode("n1").runToCompletion();
    assertEquals(List.of(0, 1, 2), orders("p", Stage.APPLY));
  }

  @Test
  void aNumberWhoseWriteIsInFlightIsNotHandedOutAgain() {
    fleet
        .ignore("n3", true)
        .nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0")))
        .settleUntil(() -> fleet.nodesWithRunningJobs().contains("n1"));
    fleet.killAfter(0).reconcile("nw");
    fleet.busy("n2", "nw").ignore("n3", false).settle();
    assertEquals(2, orders("p", Stage.APPLY).getLast());
  }

  @Test
  void anotherNodeTakesOverAClaimThatIsNotUsed() {
    fleet
        .nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0")))
        .maxStarts(0)
        .settle()
        .maxStarts(3);
    fleet.killAfter(0);
    Decision decision = fleet.reconcile("nw");
    fleet.killAfter(decision.own().size() + 1).reconcile("nw");
    assertTrue(fleet.lastActions().getLast() instanceof Action.ClaimFirstNode);
    assertEquals(List.of(), fleet.ignore("n1", true).settle().nodesWithRunningJobs());
    fleet.wait(Duration.ofSeconds(31)).settle();
    assertEquals(List.of(-1, 0, 1), orders("p", Stage.APPLY));
  }

  @Test
  void aRolloutThatAnEarlierReleaseBeganContinuesItsNumbers() {
    fleet.nodeWright(oneByOne("1.0.0")).runNodeToCompletion("n1");
    fleet.withoutConfigDigests("nw").loseConfigMaps().runToCompletion();
    assertEquals(List.of(0, 1, 2), orders("p", Stage.CONFIG));
  }

  @Test
  void eachDeliveredEditStartsFromZero() {
    fleet.ignore("n1", true).nodeWright(configured("one")).runToCompletion();
    fleet.ignore("n1", false).runToCompletion();
    assertEquals(List.of(2, 0, 1), orders("p", Stage.CONFIG));

    fleet.edit("nw", configured("two")).runToCompletion();
    assertEquals(List.of(0, 1, 2), orders("p", Stage.CONFIG));

    fleet.deleteNode("n1").edit("nw", configured("one")).runToCompletion();
    assertEquals(List.of(0, 1), orders("p", Stage.CONFIG).subList(1, 3));
  }

  @Test
  void aHeldEditKeepsTheNumbering() {
    fleet.nodeWright(configured("one")).runNodeToCompletion("n1");
    fleet.edit("nw", configured("two")).runToCompletion();
    assertEquals(List.of(0, 1, 2), orders("p", Stage.APPLY));
  }

  @Test
  void theEditAfterALostFirstNodeStartsFromZero() {
    fleet.nodeWright(configured("one")).runToCompletion().edit("nw", configured("two")).settle();
    fleet.deleteNode("n1").edit("nw", configured("three")).runToCompletion();
    assertEquals(List.of(0, 1), orders("p", Stage.CONFIG).subList(1, 3));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 4, 5, 100})
  void theRevertAfterALostFirstNodeStartsFromZero(int writesBeforeACrash) {
    fleet.nodeWright(configured("one")).runToCompletion();
    fleet
        .edit("nw", configured("two"))
        .settle()
        .deleteNode("n1")
        .ignore("n2", true)
        .ignore("n3", true);

    fleet
        .edit("nw", configured("one"))
        .runToCompletion()
        .maxStarts(0)
        .nodes("n4")
        .settle()
        .maxStarts(3);
    fleet.killAfter(writesBeforeACrash).reconcile("nw");
    fleet.runToCompletion();

    assertEquals(0, fleet.built("n4", "p", Stage.APPLY).orElseThrow().nodeOrder());
  }

  @Test
  void anEditThatAnEarlierReleaseBeganKeepsItsNumbers() {
    fleet.nodeWright(configured("one")).runToCompletion().edit("nw", configured("two")).settle();
    Map.of("n1", 2, "n2", 0, "n3", 1)
        .forEach(
            (node, number) ->
                fleet.patch(
                    node,
                    "nw",
                    new NodeEdit.PutRolloutRecord(
                        RolloutRecord.NONE.withOrder("p", new NodeOrder("1.0.0", 2, number)))));

    fleet.restartOperator().runToCompletion();
    assertEquals(List.of(0, 1), orders("p", Stage.CONFIG).subList(1, 3));
  }

  private static Fixtures.NodeWrightBuilder configured(String value) {
    return oneByOne("1.0.0").with(aPackage("p", "1.0.0").config("k", value));
  }

  @Test
  void zeroIsFreeAgainWhenTheFirstNodeIsDeletedBeforeItHasAJob() {
    fleet.nodeWright(oneByOne("1.0.0")).settleUntil(() -> !fleet.jobs().isEmpty());
    JobFacts job = fleet.jobs().getFirst();
    fleet.deleteJob(job.name()).busy("n1", "nw").settle();

    fleet.deleteNode("n1").idle().runToCompletion();

    assertEquals(List.of(0, 1), orders("p", Stage.APPLY).subList(1, 3));
  }

  @Test
  void aRecreatedNodeWrightThatRevertsAnEditStartsFromZero() {
    fleet.nodeWright(configured("one")).runToCompletion().edit("nw", configured("two"));
    fleet.runNodeToCompletion("n1").delete("nw").runToCompletion().loseConfigMaps();

    fleet.nodeWright(configured("one")).runToCompletion();

    assertEquals(Map.of("k", "one"), fleet.configOfJob("n1", "p", Stage.CONFIG));
    assertEquals(0, orders("p", Stage.CONFIG).stream().mapToInt(i -> i).min().orElseThrow());
  }

  @Test
  void anEditWhoseNumbersAreOnlyInTheStatusGetsNoSecondZero() {
    fleet.nodeWright(configured("one")).runToCompletion().edit("nw", configured("two")).settle();
    Stream.of("n1", "n2", "n3").forEach(node -> fleet.remove(node, "nw", NodeEdit.Key.ROLLOUT));

    fleet.loseConfigMaps().restartOperator().runToCompletion();

    assertEquals(0, orders("p", Stage.CONFIG).lastIndexOf(0));
  }

  @Test
  void anEditThatAnEarlierReleaseBeganGetsNoSecondZeroAfterALostStatus() {
    fleet.nodeWright(configured("one")).runToCompletion().edit("nw", configured("two")).settle();
    fleet.ignore("n2", true).ignore("n3", true).runToCompletion();
    Stream.of("n1", "n2", "n3").forEach(node -> fleet.remove(node, "nw", NodeEdit.Key.ROLLOUT));
    fleet.restoreConfigMap("nw", new PackageRef("p", "1.0.0"), fleet.delivered("nw", "p|1.0.0"));

    fleet.ignore("n2", false).ignore("n3", false).loseStatus("nw").restartOperator();

    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
    assertEquals(0, orders("p", Stage.CONFIG).lastIndexOf(0));
  }

  @Test
  void anEditThroughAnAdoptedConfigMapOfAnEarlierReleaseStartsFromZero() {
    fleet.nodeWright(configured("one")).runToCompletion().edit("nw", configured("two")).settle();
    fleet.ignore("n2", true).ignore("n3", true).runToCompletion();
    var delivered = fleet.delivered("nw", "p|1.0.0");
    fleet.delete("nw").runToCompletion().ignore("n2", false).ignore("n3", false);

    fleet.restoreConfigMap("nw", new PackageRef("p", "1.0.0"), delivered);
    fleet.nodeWright(configured("one")).runToCompletion();

    assertEquals(Map.of("k", "one"), fleet.configOfJob("n1", "p", Stage.CONFIG));
    assertEquals(0, orders("p", Stage.CONFIG).getFirst());
  }
}
