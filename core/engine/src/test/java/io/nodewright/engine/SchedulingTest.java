package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.Scheduling;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `strategy`, `nodeOrder` and `groupBy`. The odd nodes are in one zone, and the even ones in
/// another.
class SchedulingTest extends MaintenancePolicyFixture {
  private static final Scheduling ROLLING = new Scheduling(true, false, "");
  private static final Scheduling ORDERED = new Scheduling(true, true, "");
  private static final Scheduling GROUPED = new Scheduling(true, true, "zone");

  private static Fixtures.NodeWrightBuilder limited(int budget) {
    return rebooting("nw").protecting("job", "yes").budget(new Budget.Count(budget));
  }

  private void start(int budget, Scheduling scheduling) {
    fleet.nodeWright(limited(budget).scheduling(scheduling)).settle();
  }

  private void runJobOn(String node) {
    fleet.pods().add(aPod("job-" + node).on(node).label("job", "yes"));
  }

  private void finish(String... nodes) {
    Stream.of(nodes).forEach(fleet::runNodeToCompletion);
  }

  @Test
  void rollingFillsAFreeSlotAtOnceAndReportsNoBatch() {
    start(2, ROLLING);
    finish("n2");
    assertCordoned("n1", "n3");
    assertEquals(
        BatchState.NONE, fleet.published("nw").compartments().firstEntry().getValue().batch());
    assertTrue(fleet.waitMessage("n4", "").contains("room in the budget"));
  }

  @Test
  void aFailedNodeKeepsItsSlotEvenIfTheStatusIsLost() {
    start(2, ROLLING);
    fleet
        .failAttempt("n1", "kernel")
        .failJob("n1", "kernel", "BackoffLimitExceeded")
        .settle()
        .loseStatus("nw");
    assertCordoned("n1", "n2");
    finish("n2");
    assertCordoned("n1", "n3");
  }

  @Test
  void cordonedNodesFinishAfterTheBudgetHasShrunk() {
    runJobOn("n1");
    start(3, ROLLING);
    fleet.edit("nw", limited(1).scheduling(ROLLING)).runToCompletion();
    assertCordoned("n1");
    assertComplete("2/4");
  }

  @Test
  void theStrategyCanChangeInMidRollout() {
    start(2, Scheduling.DEFAULTS);
    finish("n2");
    assertCordoned("n1");
    fleet.edit("nw", limited(2).scheduling(ROLLING));
    assertCordoned("n1", "n3");
    fleet.edit("nw", limited(2)).settle();
    finish("n3");
    assertCordoned("n1");
    assertEquals(Status.COMPLETE, fleet.runToCompletion().published("nw").status());
  }

  @Test
  void nodesGoFromUnavailableToProtected() {
    runJobOn("n1");
    fleet
        .nodes("n5")
        .cordon("n5", true)
        .pods()
        .add(aPod("db").on("n2").label("app", "db"))
        .guardedBy("db", "no")
        .add(aPod("web").on("n3"))
        .add(aPod("agent").on("n4").daemonSet());
    start(1, ORDERED);
    for (Map.Entry<String, String> turn :
        List.of(
            Map.entry("n5", ""),
            Map.entry("n4", ""),
            Map.entry("n3", "web"),
            Map.entry("n2", "db"),
            Map.entry("n1", "job-n1"))) {
      assertEquals(Set.of(turn.getKey()), fleet.settle().published("nw").nodePriority().keySet());
      fleet.pods().gone(turn.getValue());
      fleet.settle();
      finish(turn.getKey());
    }
    assertComplete("5/5");
    assertFalse(fleet.last().workloadsWanted());
  }

  @Test
  void theOrderFollowsCurrentFacts() {
    start(1, ORDERED);
    runJobOn("n2");
    finish("n1");
    assertCordoned("n3");
    fleet.pods().gone("job-n2");
    finish("n3");
    assertCordoned("n2");
  }

  @Test
  void noNodeIsChosenBeforeThePodsAreListed() {
    runJobOn("n1");
    fleet.pods().seen("n1", false);
    start(1, ORDERED);
    assertCordoned();
    assertTrue(fleet.last().workloadsWanted());
    fleet.pods().seen("n1", true);
    assertCordoned("n2");
  }

  @Test
  void policySlotsFollowTheOrder() {
    runJobOn("n1");
    start(aPolicy("p"), limited(4).scheduling(ORDERED));
    assertCordoned("n2");
  }

  @ParameterizedTest
  @CsvSource({"true, ''", "false, ''", "true, zone", "false, zone"})
  void aNodeThatGetsAJobWhileItWaitsForTheWindowYields(boolean rolling, String groupBy) {
    runJobOn("n2");
    start(
        aPolicy("p").unlimited().dailyWindowFrom(fleet.now().plus(HOUR)),
        limited(2).scheduling(new Scheduling(rolling, true, groupBy)));
    assertEquals(Set.of("n1", "n3"), fleet.published("nw").nodePriority().keySet());
    fleet.pods().gone("job-n2");
    runJobOn("n1");
    runJobOn("n3");
    fleet.wait(HOUR);
    assertCordoned("n2", "n4");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aGroupIsNotSplitToFillTheBudget(boolean rolling) {
    start(3, new Scheduling(rolling, false, "zone"));
    assertCordoned("n1", "n3");
    finish("n1", "n3");
    assertCordoned("n2", "n4");
  }

  @Test
  void theNextGroupStartsAsSoonAsAllOfItFits() {
    start(3, GROUPED);
    finish("n1");
    assertCordoned("n2", "n3", "n4");
  }

  @Test
  void aGroupLargerThanTheBudgetIsFinishedFirst() {
    start(1, GROUPED);
    assertCordoned("n1");
    runJobOn("n3");
    finish("n1");
    assertCordoned("n3");
  }

  @Test
  void aGroupIsAsBusyAsItsBusiestNode() {
    runJobOn("n3");
    start(2, GROUPED);
    assertCordoned("n2", "n4");
  }

  @Test
  void onlyAnIdleNodeWithoutTheLabelFillsTheRoom() {
    fleet.nodes("n5", "n6");
    runJobOn("n5");
    start(3, GROUPED);
    assertCordoned("n1", "n3", "n6");
    finish("n6");
    assertCordoned("n1", "n3");
  }

  @Test
  void aPolicyDoesNotSplitAGroupEither() {
    start(aPolicy("p").maxUnavailable(3), limited(4).scheduling(GROUPED));
    assertCordoned("n1", "n3");
    finish("n1", "n3");
    assertCordoned("n2", "n4");
  }

  @ParameterizedTest
  @CsvSource({"true, 3, 0", "false, 3, 0", "true, 2, 30", "false, 2, 30"})
  void aGroupWaitsUntilEnoughSoaksHaveEnded(boolean rolling, int maxUnavailable, int minutes) {
    start(
        aPolicy("p").maxUnavailable(maxUnavailable).soak(HOUR),
        limited(2).scheduling(new Scheduling(rolling, false, "zone")));
    finish("n1");
    fleet.wait(MINUTE.multipliedBy(30)).settle();
    finish("n3");
    fleet.wait(MINUTE.multipliedBy(minutes));
    assertCordoned();
    assertTrue(fleet.waitMessage("n2", "").contains("2 nodes of this group start together"));

    fleet.wait(MINUTE.multipliedBy(30));
    assertCordoned("n2", "n4");
  }

  @Test
  void aGroupThatWouldNotFitAfterTheSoaksDoesNotWaitForThem() {
    fleet.node(aNode("n6").label("zone", "b")).node(aNode("n8").label("zone", "b"));
    start(aPolicy("p").maxUnavailable(3).soak(HOUR), limited(4).scheduling(GROUPED));
    finish("n1", "n3");
    assertCordoned("n2");
  }

  @Test
  void aFailedNodeDoesNotKeepTheNextGroupWaiting() {
    start(2, GROUPED);
    fleet.failAttempt("n1", "kernel").failJob("n1", "kernel", "BackoffLimitExceeded").settle();
    finish("n3");
    assertCordoned("n1", "n2");
  }

  @Test
  void anApprovalStepLimitsEvenAGroup() {
    runJobOn("n1");
    fleet.nodeWright(limited(4).pauseAt("1").scheduling(GROUPED));
    assertCordoned("n2");
    fleet.runToCompletion();
    assertComplete("1/4");
    assertCordoned();
  }
}
