package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node is not drained for a stage that could not start afterwards.
class NeedlessDrainTest {

  private final TestFleet fleet = new TestFleet().nodes("n1");

  @BeforeEach
  void addWorkload() {
    fleet.pods().add(aPod("web"));
  }

  private static Fixtures.PackageBuilder kernel() {
    return aPackage("kernel", "1.0.0").interrupt(Interrupt.Type.REBOOT);
  }

  private void assertInService() {
    assertEquals(List.of(), fleet.settle().cordoned());
    assertEquals(List.of(), fleet.pods().calls());
  }

  private void assertDraining() {
    assertEquals(List.of("n1"), fleet.settle().cordoned());
    assertEquals(List.of("evict web"), fleet.pods().calls());
  }

  @Test
  void notBeforeItsDependencyIsComplete() {
    fleet.nodeWright(
        aNodeWright("nw")
            .with(aPackage("base", "1.0.0"))
            .with(kernel().dependsOn("base", "1.0.0")));
    assertInService();
    fleet.complete("n1", "base").settle().complete("n1", "base");
    assertDraining();
  }

  @Test
  void notBeforeItsDependentIsUninstalled() {
    fleet.pods().gone("web");
    var top = aPackage("top", "1.0.0").dependsOn("kernel", "1.0.0").uninstall(true, false);
    fleet
        .nodeWright(aNodeWright("nw").with(top).with(kernel().uninstall(true, false)))
        .runToCompletion();
    addWorkload();
    fleet.delete("nw");
    assertInService();
    fleet.complete("n1", "top");
    assertDraining();
  }

  @Test
  void notWhileTheNodeWrightIsBeingDeleted() {
    var base = aPackage("base", "1.0.0").uninstall(true, false);
    fleet.nodeWright(aNodeWright("nw").with(base)).runToCompletion();
    fleet.edit("nw", aNodeWright("nw").with(base).with(kernel())).delete("nw");
    assertInService();
    assertEquals("uninstall", fleet.running("n1", "base"));
  }

  @Test
  void notWhileItsConfigMapIsRejected() {
    fleet
        .refuse(
            new JobKey("nw", PackageRef.parse("kernel|1.0.0"), Stage.APPLY, ""),
            Refusal.Kind.REJECTED,
            "quota exceeded")
        .nodeWright(aNodeWright("nw").with(kernel()));
    assertInService();
  }

  @Test
  void notBeforeTheProtectedPodsAreKnown() {
    fleet
        .pods()
        .watching(
            Optional.of(new LabelSelector(new TreeMap<>(Map.of("protected", "old")), List.of())));
    fleet.nodeWright(aNodeWright("nw").with(kernel()).protecting("protected", "yes")).settle();
    assertEquals(List.of(), fleet.pods().calls());
    fleet.pods().watching(Optional.empty());
    assertDraining();
  }

  @Test
  void notAfterItsLastStageHasFinished() {
    fleet.pods().gone("web");
    fleet.nodeWright(aNodeWright("nw").with(kernel()));
    for (int stage = 0; stage < 3; stage++) {
      fleet.settle().complete("n1", "kernel");
    }
    fleet.settle().complete("n1", "kernel");
    addWorkload();
    assertInService();
  }

  @Test
  void podsAreWatchedFromTheCordonUntilTheLastStage() {
    fleet.pods().gone("web");
    fleet.nodeWright(aNodeWright("nw").with(kernel()));
    for (int stage = 0; stage < 4; stage++) {
      assertEquals(Set.of("n1"), fleet.settle().last().podsWanted());
      assertEquals(Set.of("n1"), fleet.complete("n1", "kernel").reconcile("nw").podsWanted());
    }
    assertEquals(Set.of(), fleet.settle().last().podsWanted());
  }
}
