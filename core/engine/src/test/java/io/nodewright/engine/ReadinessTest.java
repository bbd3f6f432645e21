package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNode;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.status.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// `Ready` stays false, and `observedGeneration` lags, until the new spec has been rolled out.
class ReadinessTest {
  private final TestFleet fleet =
      new TestFleet().node(aNode("n1").label("gpu", "yes")).node(aNode("n2").label("gpu", "yes"));

  private static Fixtures.PackageBuilder tuned() {
    return aPackage("a", "1.0.0")
        .config("motd", "1")
        .config("kernel", "1")
        .configInterrupt("kernel", Interrupt.Type.REBOOT);
  }

  private static Fixtures.NodeWrightBuilder with(Fixtures.PackageBuilder spec) {
    return aNodeWright("nw").selecting("gpu", "yes").with(spec);
  }

  private boolean ready() {
    return fleet.condition("nw", "Ready").filter(Condition::holds).isPresent();
  }

  private void assertReadyOnlyAfterJobs() {
    long generation = fleet.nodeWright("nw").generation();
    for (int i = 0; i < 12; i++) {
      fleet.reconcile("nw");
      assertFalse(ready(), "reconcile " + i);
      assertTrue(fleet.published("nw").observedGeneration() < generation, "reconcile " + i);
    }
    assertEquals(generation, fleet.runToCompletion().published("nw").observedGeneration());
    assertTrue(ready());
  }

  private void recreate(Fixtures.PackageBuilder spec) {
    fleet.delete("nw").settle().loseConfigMaps().jobNames().forEach(fleet::deleteJob);
    fleet.nodeWright(with(spec));
  }

  static Stream<Fixtures.NodeWrightBuilder> edits() {
    return Stream.of(
        with(tuned().config("motd", "2")),
        with(tuned().config("kernel", "2")),
        with(tuned().config("new", "1")),
        with(aPackage("a", "1.0.0")),
        with(aPackage("a", "2.0.0")),
        with(tuned().uninstall(true, true)),
        with(tuned()).with(aPackage("b", "1.0.0")));
  }

  @ParameterizedTest
  @MethodSource("edits")
  void afterAnEdit(Fixtures.NodeWrightBuilder edited) {
    fleet.nodeWright(with(tuned())).runToCompletion().edit("nw", edited);
    assertReadyOnlyAfterJobs();
  }

  @Test
  void whileNewNodesWaitForTheirTaint() {
    fleet
        .denyTaints(true)
        .nodeWright(with(tuned()).runtimeRequired().autoTainting())
        .settleUntil(() -> fleet.published("nw").present());
    assertFalse(ready());
    fleet.denyTaints(false);
    assertReadyOnlyAfterJobs();
  }

  @ParameterizedTest
  @CsvSource({"motd,config/complete", "kernel,post-interrupt/complete"})
  void aRecreatedPackageRunsItsNewConfigAndOnlyTheInterruptsOfChangedKeys(String key, String end) {
    fleet.nodeWright(with(tuned())).runToCompletion();
    recreate(tuned().config(key, "2"));
    assertReadyOnlyAfterJobs();
    assertEquals("2", fleet.configOfJob("n2", "a", Stage.CONFIG).get(key));
    assertEquals(end, fleet.at("n2", "nw", "a|1.0.0"));
  }

  @Test
  void aRecreatedPackageWithTheSameConfigRunsNothing() {
    fleet.nodeWright(with(tuned())).runToCompletion();
    recreate(tuned());
    assertEquals(List.of(), fleet.settle().jobNames());
    assertTrue(ready());
  }

  @Test
  void aRecordWithoutADigestRunsNothing() {
    fleet
        .nodeWright(with(tuned()))
        .runToCompletion()
        .entry("n1", "nw", "a|1.0.0", Stage.CONFIG, StageState.COMPLETE)
        .remove("n1", "nw", NodeEdit.Key.MANAGED);
    recreate(tuned().config("kernel", "2"));
    assertEquals(List.of("n2"), fleet.settle().nodesWithRunningJobs());
    assertEquals(List.of("n2"), fleet.cordoned());
  }

  @Test
  void aNodeThatMissedAChangeCatchesUpAlone() {
    fleet
        .nodeWright(with(tuned()))
        .runToCompletion()
        .relabel("n2", "gpu", "no")
        .edit("nw", with(tuned().config("kernel", "2")))
        .runToCompletion();
    assertEquals(List.of("n2"), fleet.relabel("n2", "gpu", "yes").settle().cordoned());
    assertEquals("2", fleet.configOfJob("n2", "a", Stage.CONFIG).get("kernel"));
  }

  @Test
  void storedDigestsKeepTheirMeaning() {
    PackageSpec spec = tuned().build();
    String released = "8dbf69b29b73d092,kernel=07f8bc07b4ba5002";
    assertTrue(spec.checksum().matches(released));
    assertEquals(
        Set.of("kernel"),
        tuned()
            .config("kernel", "2")
            .build()
            .interrupting(tuned().config("kernel", "2").build().checksum().changedSince(released)));
  }

  @Test
  void aFailureStallsOnceNothingElseRuns() {
    fleet
        .nodeWright(with(tuned()))
        .runToCompletion()
        .edit("nw", with(aPackage("a", "2.0.0")).budget(new Budget.Count(1)))
        .settle();
    fleet.failAttempt("n1", "a").failJob("n1", "a", "BackoffLimitExceeded");
    fleet.settleUntil(
        () -> {
          assertEquals(Optional.empty(), fleet.condition("nw", "Stalled"));
          return fleet.job("n2", "a").isPresent();
        });
    assertEquals(
        "NodesFailed", fleet.runToCompletion().condition("nw", "Stalled").orElseThrow().reason());
    assertEquals(0, fleet.published("nw").observedGeneration());
  }

  @Test
  void configThatCannotBeDeliveredStalls() {
    fleet
        .nodeWright(with(tuned()))
        .runToCompletion()
        .edit("nw", with(tuned().config("a/b", "1")))
        .settle();
    assertFalse(ready());
    assertEquals("InvalidSpec", fleet.condition("nw", "Stalled").orElseThrow().reason());
  }
}
