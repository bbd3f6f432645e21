package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.status.Status;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A Node that is replaced under the same name, so that the old Node's Job reaches the new host.
class ReplacedNodeTest {

  private final TestFleet fleet = new TestFleet().nodes("n1");

  @BeforeEach
  void replaceTheNodeDuringApply() {
    fleet.nodeWright(nodeWright()).settle().deleteNode("n1").nodes("n1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeletionUninstallsWhatTheJobMayHaveInstalled(boolean finished) {
    if (finished) {
      fleet.complete("n1", "a");
    }

    assertEquals("uninstall", fleet.delete("nw").settle().running("n1", "a"));
  }

  @Test
  void theUninstallIsStillOwedWhenTheJobIsGone() {
    fleet.edit("nw", nodeWright().budget(new Budget.Count(0))).loseStatus("nw");
    fleet.complete("n1", "a").settle();
    assertEquals(List.of(), fleet.jobNames());

    fleet.edit("nw", nodeWright()).delete("nw").settle();

    assertEquals("uninstall", fleet.running("n1", "a"));
  }

  @Test
  void theInstallStartsOver() {
    assertEquals("apply", fleet.complete("n1", "a").settle().running("n1", "a"));
    assertEquals(Status.COMPLETE, fleet.runToCompletion().status("n1", "nw"));
  }

  private static Fixtures.NodeWrightBuilder nodeWright() {
    return aNodeWright("nw").with(aPackage("a", "1.0.0").uninstall(true, false));
  }

  @Test
  void anUninstallThatIsEnabledLaterRunsToo() {
    TestFleet other = new TestFleet().nodes("n1");
    var kept = aNodeWright("nw").with(aPackage("a", "1.0.0"));
    other.nodeWright(kept).settle().deleteNode("n1").nodes("n1");
    other.edit("nw", kept.budget(new Budget.Count(0))).loseStatus("nw");
    other.complete("n1", "a").settle();

    other.edit("nw", nodeWright()).delete("nw").settle();

    assertEquals("uninstall", other.running("n1", "a"));
  }

  @Test
  void aPauseDoesNotWaitForTheNodePatch() {
    fleet.edit("nw", nodeWright().paused());

    Decision decision = fleet.reconcile("nw");

    assertInstanceOf(Action.SuspendJob.class, decision.nodes().getFirst().actions().getFirst());
  }
}
