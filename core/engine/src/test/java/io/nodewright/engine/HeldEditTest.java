package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.Scheduling;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A config edit of `base` that the stuck node `n1` holds back, and its effect on the other nodes.
@ParameterizedClass
@EnumSource(HeldEditTest.Stuck.class)
class HeldEditTest {

  private final TestFleet fleet = new TestFleet().nodes("n1", "n2");

  private final Stuck stuck;

  enum Stuck {
    IGNORED,
    FAILS_AT_APPLY
  }

  HeldEditTest(Stuck stuck) {
    this.stuck = stuck;
    fleet.ignore("n1", stuck == Stuck.IGNORED).nodeWright(base("one")).settle();
    if (stuck == Stuck.FAILS_AT_APPLY) {
      fleet.failAttempt("n1", "a").failJob("n1", "a", "BackoffLimitExceeded");
    }
    fleet.runToCompletion().edit("base", base("two")).settle();
  }

  @Test
  void aLaterNodeWrightRunsOnTheHealthyNodeWhileTheEditStaysHeld() {
    fleet.nodeWright(later()).runToCompletion();

    assertEquals(Status.COMPLETE, fleet.status("n2", "later"));
    assertEquals("none", fleet.at("n1", "later", "b|1.0.0"));
    assertEquals("one", fleet.delivered("base", "a|1.0.0").get("k"));
    assertEquals(Optional.empty(), fleet.published("base").trueCondition("Ready"));
  }

  @Test
  void aNewNodeLosesItsTaintOnceItHasRunTheDeliveredConfig() {
    Taint required = fleet.snapshot().settings().runtimeRequiredTaint();
    fleet.nodeWright(later().runtimeRequired()).nodes("n3").taint("n3", required).settle();
    assertEquals(List.of(required), fleet.view("n3").taints());

    assertEquals(List.of(), fleet.runToCompletion().view("n3").taints());
  }

  @Test
  void anEditThatIsAboutToBeDeliveredComesFirst() {
    fleet.nodeWright(later()).deleteNode("n1");
    for (int i = 0; i < 8; i++) {
      fleet.reconcile("later");
    }
    assertEquals("WAITS_FOR_ORDER", fleet.waitReason("n2", "b"));

    assertEquals("config", fleet.settle().running("n2", "a"));
    assertEquals("none", fleet.running("n2", "b"));
  }

  @Test
  void theRemedyIsNotToWaitForTheStuckNode() {
    assertEquals(
        (stuck == Stuck.IGNORED ? "stop ignoring n1" : "fix the failure on n1")
            + ", or narrow spec.nodeSelectors",
        fleet.findWait("n2", "a").orElseThrow().remedy());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "rack"})
  void theReleasedEditTakesANodeThatALaterNodeWrightHasCordonedNext(String groupBy) {
    fleet.nodes("n3", "n4", "n5").runToCompletion();
    fleet.relabel("n3", "rack", "b").relabel("n4", "rack", "b").relabel("n5", "rack", "a");
    fleet.pods().add(aPod("db").on("n4")).guardedBy("db", "needs 1 healthy pod");
    fleet.nodeWright(aNodeWright("later").with(aPackage("b", "1.0.0").restarting("b")));
    assertEquals("cordoned by later", fleet.runToCompletion().cordon("n4"));

    Scheduling scheduling = new Scheduling(false, false, groupBy);
    fleet.edit("base", base("two").budget(new Budget.Count(1)).scheduling(scheduling));
    fleet.deleteNode("n1").settle();
    fleet.nodesWithRunningJobs().forEach(node -> fleet.complete(node, "a"));

    assertNotEquals(Status.WAITING, fleet.settle().status("n4", "base"));
  }

  @Test
  void aBarrierStillHoldsEveryNode() {
    fleet.edit("base", base("two").sequencing(Sequencing.ALL)).nodeWright(later()).settle();
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
  }

  private static Fixtures.NodeWrightBuilder base(String value) {
    return aNodeWright("base")
        .priority(10)
        .runtimeRequired()
        .with(aPackage("a", "1.0.0").config("k", value));
  }

  private static Fixtures.NodeWrightBuilder later() {
    return aNodeWright("later").priority(20).with(aPackage("b", "1.0.0"));
  }

  @Test
  void aCordonedNodeWithProtectedPodsDoesNotGoFirst() {
    fleet.nodes("n3", "n4").runToCompletion();
    fleet.pods().add(aPod("db").on("n4").label("job", "training")).guardedBy("db", "needs 1 pod");
    fleet.nodeWright(aNodeWright("later").with(aPackage("b", "1.0.0").restarting("b")));
    assertEquals("cordoned by later", fleet.runToCompletion().cordon("n4"));
    fleet.edit(
        "base",
        base("two")
            .with(aPackage("a", "1.0.0").config("k", "two").onChange("k", Interrupt.Type.REBOOT))
            .budget(new Budget.Count(1))
            .protecting("job", "training"));

    fleet.deleteNode("n1").runToCompletion();

    assertEquals(Status.COMPLETE, fleet.status("n2", "base"));
    assertEquals(Status.COMPLETE, fleet.status("n3", "base"));
  }
}
