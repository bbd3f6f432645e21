package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.internal.shared.PendingTaint;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.PodsSeen;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `spec.rollout.taintPendingNodes`.
class PendingTaintTest extends MaintenancePolicyFixture {

  private static Fixtures.NodeWrightBuilder tainting() {
    return oneByOne().taintingPendingNodes();
  }

  private void assertTainted(String... nodes) {
    fleet.settle();
    Taint taint = new Taint("nodewright.nvidia.com/pending_nw", "", "PreferNoSchedule");
    assertEquals(
        List.of(nodes),
        Stream.of("n1", "n2", "n3", "n4")
            .filter(node -> fleet.view(node).taints().contains(taint))
            .toList());
  }

  @Test
  void onlyNodesThatAwaitTheirDrainHaveIt() {
    fleet.nodeWright(tainting());
    assertTainted("n2", "n3", "n4");

    fleet.runNodeToCompletion("n1");
    assertTainted("n3", "n4");

    fleet.runToCompletion();
    assertTainted();
  }

  @Test
  void itIsOrphanedOnlyOnceItsNodeWrightIsGone() {
    NodeView node = fleet.nodeWright(tainting()).settle().view("n2");

    assertEquals(List.of(), PendingTaint.orphaned(node, Set.of("nw")));
    assertEquals(node.taints(), PendingTaint.orphaned(node, Set.of("other")));
  }

  @Test
  void itIsOffByDefault() {
    fleet.nodeWright(oneByOne());

    assertTainted();
  }

  @Test
  void aChangeWithoutADrainTaintsNothing() {
    fleet.nodeWright(
        aNodeWright("nw")
            .with(aPackage("motd", "1.0.0"))
            .budget(new Budget.Count(1))
            .taintingPendingNodes());

    assertTainted();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"pause", "disable", "turn off", "deselect", "delete", "ignore", "no budget"})
  void itLeaves(String cause) {
    fleet.nodeWright(tainting()).settle();

    switch (cause) {
      case "pause" -> fleet.edit("nw", tainting().paused());
      case "disable" -> fleet.edit("nw", tainting().disabled());
      case "turn off" -> fleet.edit("nw", oneByOne());
      case "deselect" -> fleet.edit("nw", tainting().selecting("zone", "c"));
      case "delete" -> fleet.delete("nw");
      case "ignore" -> fleet.ignore("n2", true).ignore("n3", true).ignore("n4", true);
      default -> fleet.edit("nw", tainting().budget(new Budget.Count(0))).runToCompletion();
    }

    assertTainted();
  }

  @Test
  void itLeavesWhileAnApprovalIsAwaited() {
    fleet.nodeWright(oneByOne().pauseAt("1").taintingPendingNodes()).runToCompletion();

    assertTainted();
  }

  @Test
  void itFollowsTheMaintenanceWindow() {
    start(aPolicy("p").dailyWindowFrom(START), tainting());
    assertTainted("n2", "n3", "n4");

    fleet.wait(HOUR).runToCompletion();
    assertTainted();

    fleet.wait(Duration.ofHours(23));
    assertTainted("n3", "n4");
  }

  @Test
  void itOutlastsAShortFailureOfAHealthCheck() {
    start(aPolicy("p").nodeCheck("gpus"), tainting())
        .health("p", FAILING)
        .runNodeToCompletion("n1");

    fleet.wait(Duration.ofMinutes(9));
    assertTainted("n2", "n3", "n4");

    fleet.wait(Duration.ofMinutes(2));
    assertTainted();
  }

  @Test
  void aForecastGetsTheSameActions() {
    FleetSnapshot real =
        fleet.nodeWright(tainting()).settle().node(Fixtures.aNode("n5")).snapshot();
    PodsSeen pods = real.pods();
    FleetSnapshot forecast =
        real.toBuilder()
            .pods(
                new PodsSeen(
                    pods.onNodes(), pods.guarded(), pods.refused(), pods.workloads(), true))
            .build();

    assertEquals(
        new Engine().decide(real, "nw", fleet.now()).nodes(),
        new Engine().decide(forecast, "nw", fleet.now()).nodes());
  }
}
