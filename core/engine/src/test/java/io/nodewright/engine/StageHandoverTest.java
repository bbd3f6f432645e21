package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when a stage may start in the same Node patch that records the previous stage's result.
class StageHandoverTest {
  private static final String P = "p|1.0.0";

  private final TestFleet fleet =
      new TestFleet()
          .nodes("n1")
          .nodeWright(
              aNodeWright("nw")
                  .protecting("kind", "training")
                  .with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT)))
          .settle();

  @Test
  void eachStageOfAnInstallStartsWithOnePatch() {
    for (String stage : List.of("config", "interrupt", "post-interrupt")) {
      fleet.complete("n1", "p").reconcile("nw");

      assertEquals(stage, fleet.running("n1", "p"));
      assertEquals(
          1, fleet.lastActions().stream().filter(Action.PatchNode.class::isInstance).count());
      fleet.settle();
    }
  }

  @Test
  void aPodThatArrivedDuringAStageIsEvictedBeforeTheNext() {
    fleet.complete("n1", "p").pods().add(aPod("late"));

    assertEquals("apply/complete", fleet.settle().at("n1", "nw", P));
    assertEquals(List.of("evict late"), fleet.pods().calls());
  }

  @Test
  void aProtectedPodThatNoDrainWouldEvictHoldsTheInterrupt() {
    fleet.complete("n1", "p").settle().complete("n1", "p");
    fleet.pods().add(aPod("agent").label("kind", "training").daemonSet());

    assertEquals("config/complete", fleet.settle().at("n1", "nw", P));
  }

  @Test
  void aNodeThatWasUncordonedDuringAStageIsCordonedBeforeTheNext() {
    fleet.complete("n1", "p").cordon("n1", false).reconcile("nw");

    assertEquals("none", fleet.running("n1", "p"));
    assertEquals("config", fleet.settle().running("n1", "p"));
    assertEquals("cordoned by nw", fleet.cordon("n1"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aCrashAfterAnyActionRepeatsNoStage(int actions) {
    fleet.complete("n1", "p").killAfter(actions).reconcile("nw");
    fleet.killAfter(Integer.MAX_VALUE).settle();

    assertEquals("config", fleet.running("n1", "p"));
    assertEquals(List.of(true, false), fleet.jobs().stream().map(JobFacts::processed).toList());
  }
}
