package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.estimate.Estimate;
import io.nodewright.engine.estimate.Estimator;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.revision.RevisionAnnotations;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.status.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// When there is an estimate, and what it counts. The simulator tests its accuracy.
class EstimatorTest extends MaintenancePolicyFixture {
  @Test
  void theFirstNodeGivesARangeThatLastsUntilTheEnd() {
    fleet.nodeWright(oneByOne());
    assertEquals(new Estimate.NoHistory(), estimate());
    runForFortyMinutes("n1");
    assertAbout(Duration.ofHours(2));
    fleet.runToCompletion();
    assertEquals(new Estimate.Finished(), estimate());
  }

  @Test
  void aFailingNodeLeavesNoEstimate() {
    fleet.nodeWright(oneByOne());
    runForFortyMinutes("n1");
    fleet.failAttempt("n2", "kernel");
    assertEquals(new Estimate.Blocked("n2 is held (StageRetrying)"), estimate());
  }

  @Test
  void aPauseLeavesNoEstimateAndDoesNotCountAsWork() {
    fleet.nodeWright(oneByOne()).settle().edit("nw", oneByOne().paused());
    assertEquals(new Estimate.Blocked("the rollout is held (Paused)"), estimate());
    fleet.wait(Duration.ofDays(2)).edit("nw", oneByOne());
    runForFortyMinutes("n1");
    assertAbout(Duration.ofHours(2));
  }

  @Test
  void closedWindowsCount() {
    start(aPolicy("p").dailyWindowFrom(Fixtures.START).soak(HOUR));
    runForFortyMinutes("n1");
    assertAbout(Duration.ofDays(3));
    assertEquals(List.of(3, 3), List.of(range().minWindows(), range().maxWindows()));
  }

  @Test
  void aBudgetTakenByADeadNodeLeavesNoEstimate() {
    start(aPolicy("p"));
    runForFortyMinutes("n1");
    fleet.ready("n1", false);
    assertEquals(
        new Estimate.Blocked("MaintenancePolicy p allows no further unavailable node"), estimate());
  }

  @Test
  void aNodeThatIsBeingRemovedUsesTheBudget() {
    start(aPolicy("p"));
    runForFortyMinutes("n1");
    fleet.taint("n1", new Taint("ToBeDeletedByClusterAutoscaler", "", "NoSchedule"));
    assertEquals(
        new Estimate.Blocked("MaintenancePolicy p allows no further unavailable node"), estimate());
  }

  @Test
  void anApprovalAheadIsMentioned() {
    fleet.nodeWright(oneByOne().pauseAt("2"));
    runForFortyMinutes("n1");
    assertTrue(range().approvals());
    runForFortyMinutes("n2");
    assertEquals(new Estimate.Blocked("the rollout is held (Approval)"), estimate());
  }

  @Test
  void anApprovalThatWasGivenIsNotMentioned() {
    fleet.nodeWright(oneByOne().pauseAt("1"));
    runForFortyMinutes("n1");
    String pending = fleet.published("nw").rollout().pendingApproval();
    fleet.annotate("nw", old -> new RevisionAnnotations("", pending, old.automatic()));
    List<Verdict> waits = new Engine().decide(fleet.snapshot(), "nw", fleet.now()).verdicts();
    assertFalse(assertInstanceOf(Estimate.Range.class, estimate(waits)).approvals());
  }

  @Test
  void aRevertDoesNotTakeTheRevisionsOldRunsForItsOwn() {
    fleet.nodeWright(oneByOne()).runToCompletion().wait(Duration.ofDays(1));
    fleet.edit("nw", oneByOne().with(aPackage("kernel", "9.0.0"))).settle();
    fleet.edit("nw", oneByOne());
    assertTrue(range().earlierRollouts());
  }

  @Test
  void runsWithoutARebootSayNothingAboutOneWithIt() {
    fleet.nodeWright(aNodeWright("nw").with(aPackage("kernel", "0.8.0"))).runToCompletion();
    fleet.edit("nw", aNodeWright("nw").with(aPackage("kernel", "0.9.0")));
    assertTrue(range().earlierRollouts());
    fleet.runToCompletion().edit("nw", oneByOne());
    assertEquals(new Estimate.NoHistory(), estimate());
  }

  @Test
  void aConfigEditThatRebootsIsRecognizedBeforeItsFirstDrain() {
    Fixtures.PackageBuilder tuned = kernel().onChange("a", Interrupt.Type.REBOOT);
    fleet.nodeWright(aNodeWright("nw").with(tuned.config("a", "1"))).runToCompletion();
    fleet.edit("nw", aNodeWright("nw").with(tuned.config("a", "2"))).reconcile("nw");
    List<Verdict> waits = new Engine().decide(fleet.snapshot(), "nw", fleet.now()).verdicts();
    assertInstanceOf(Estimate.Range.class, estimate(waits));
  }

  private void runForFortyMinutes(String node) {
    for (int stage = 0; stage < 4; stage++) {
      fleet.settle().wait(Duration.ofMinutes(10)).complete(node, "kernel").settle();
    }
  }

  private void assertAbout(Duration left) {
    Estimate.Range range = range();
    assertTrue(range.min().compareTo(left) < 0 && left.compareTo(range.max()) < 0, range::toString);
    assertTrue(range.max().compareTo(left.multipliedBy(3)) < 0, range::toString);
  }

  private Estimate.Range range() {
    return assertInstanceOf(Estimate.Range.class, estimate());
  }

  private Estimate estimate() {
    fleet.settle();
    return estimate(fleet.last().verdicts());
  }

  private Estimate estimate(List<Verdict> waits) {
    return Estimator.estimate(
        fleet.snapshot(), "nw", waits, fleet.now(), new Random(1)::nextDouble);
  }

  @Test
  void aSafeguardAddsTheSoakOfEachNode() {
    fleet.maintenance(aPolicy("p").unlimited().soak(HOUR).build());
    fleet.nodeWright(oneByOne().onFailure(RolloutSettings.OnFailure.STOP));

    runForFortyMinutes("n1");

    assertAbout(Duration.ofHours(6));
  }
}
