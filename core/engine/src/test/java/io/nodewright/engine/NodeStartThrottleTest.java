package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Verdict;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NodeStartThrottleTest {

  private final TestFleet fleet = new TestFleet().nodes("n1", "n2", "n3", "n4");
  private final Fixtures.NodeWrightBuilder plain = aNodeWright("nw").with(aPackage("a", "1.0.0"));

  @Test
  void throttledNodesStayAdmittedAndSayWhyTheyWait() {
    fleet.nodeWright(plain).maxStarts(0).settle();

    assertEquals(List.of(), fleet.nodesWithRunningJobs());
    assertEquals(4, fleet.published("nw").nodePriority().size());
    assertEquals(Verdict.Reason.THROTTLED, fleet.findWait("n4", "").orElseThrow().reason());
    assertEquals(fleet.now().plusSeconds(2), fleet.last().requeueAt());
  }

  @Test
  void nodesInProgressFinishWhileNoneMayStart() {
    fleet.nodeWright(plain).maxStarts(0).settle().maxStarts(1).reconcile("nw");
    fleet.reconcile("nw");
    assertEquals(List.of("n1", "n2"), fleet.nodesWithRunningJobs());
    fleet.maxStarts(0).runToCompletion();

    assertEquals("2/4", fleet.published("nw").completeNodes());
  }

  @Test
  void slowStagesEndUpRunningOnAllAdmittedNodes() {
    assertEquals(4, fleet.nodeWright(plain).maxStarts(1).settle().nodesWithRunningJobs().size());
  }

  @Test
  void aThrottledNodeIsNotCordonedAndACordonedOneIsNotThrottled() {
    fleet.nodeWright(aNodeWright("nw").with(aPackage("a", "1.0.0").restarting("containerd")));
    fleet.maxStarts(0).settle().maxStarts(1).reconcile("nw");
    assertEquals(List.of("n1"), fleet.cordoned());
    assertEquals(Set.of("n1"), fleet.last().podsWanted());

    fleet.maxStarts(0).runToCompletion();

    assertEquals("1/4", fleet.published("nw").completeNodes());
    assertEquals(List.of(), fleet.cordoned());
  }

  @Test
  void nodesThatCannotStartDoNotStarveTheRest() {
    fleet.nodeWright(plain).ignore("n1", true);
    fleet.refuse(
        new JobKey("nw", new PackageRef("a", "1.0.0"), Stage.APPLY, "n2"),
        Refusal.Kind.REJECTED,
        "denied");

    assertEquals(List.of("n3", "n4"), fleet.maxStarts(1).settle().nodesWithRunningJobs());
  }

  @Test
  void anUpgradeIsThrottledToo() {
    fleet.nodeWright(plain).runToCompletion().maxStarts(0);

    fleet.edit("nw", aNodeWright("nw").with(aPackage("a", "2.0.0"))).settle();

    assertEquals(List.of(), fleet.nodesWithRunningJobs());
    assertEquals("0/4", fleet.published("nw").completeNodes());
    assertEquals("4/4", fleet.maxStarts(1).runToCompletion().published("nw").completeNodes());
  }

  /// Unrecorded results count as backlog, so throttling their nodes would keep the limit used up.
  @ParameterizedTest
  @EnumSource(names = {"PREFLIGHT", "NEEDS_INTERRUPT"})
  void anInspectionIsRecordedWhileNoneMayStart(Inspection kind) {
    Fixtures.PackageBuilder app = aPackage("a", "1.0.0").restarting("containerd");
    fleet.nodeWright(
        kind == Inspection.PREFLIGHT
            ? aNodeWright("nw").with(app).preflight()
            : aNodeWright("nw").with(app.whenRequired()));

    fleet.settle().maxStarts(0).complete("n1", "a").settle();

    assertEquals(1, fleet.allActions().stream().filter(Action.DeleteJob.class::isInstance).count());
    assertEquals(List.of(), fleet.cordoned());
  }
}
