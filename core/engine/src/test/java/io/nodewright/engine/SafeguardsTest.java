package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Safety rules for disrupting nodes, with one test per rule.
class SafeguardsTest extends MaintenancePolicyFixture {

  private void runUntilLastStage() {
    fleet.nodeWright(oneByOne());
    for (int stage = 0; stage < 3; stage++) {
      fleet.settle().complete("n1", "kernel");
    }
    assertEquals("post-interrupt", fleet.settle().running("n1", "kernel"));
  }

  @Test
  void anIgnoredNodeStaysCordonedWhenItCompletes() {
    runUntilLastStage();

    fleet.ignore("n1", true).complete("n1", "kernel").settle();

    assertEquals("post-interrupt/complete", fleet.at("n1", "nw", "kernel|1.0.0"));
    assertCordoned("n1", "n2");
    fleet.ignore("n1", false);
    assertCordoned("n2");
  }

  @Test
  void aPausedNodeStaysCordonedWhenItsWindowCloses() {
    fleet.pods().add(aPod("db").on("n1")).guardedBy("db", "needs 1 healthy pod");
    start(aPolicy("p").dailyWindowFrom(START), oneByOne());

    fleet.edit("nw", oneByOne().paused()).settle().wait(HOUR);

    assertCordoned("n1");
    fleet.edit("nw", oneByOne());
    assertCordoned();
  }

  @Test
  void theNodeIsReadLiveBeforeAnEvictionIsRetried() {
    fleet.pods().add(aPod("db").on("n1")).guardedBy("db", "needs 1 healthy pod");
    fleet.nodeWright(oneByOne()).settle().wait(MINUTE);

    assertEquals(List.of("ConfirmNode", "EvictPod"), nextActions());
  }

  private List<String> nextActions() {
    return fleet.reconcile("nw").nodes().stream()
        .flatMap(node -> node.actions().stream())
        .map(action -> action.getClass().getSimpleName())
        .toList();
  }
}
