package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PreflightTest extends InspectionFixture {
  private void invalidOn(List<String> nodes) {
    NODES.forEach(
        node ->
            fleet
                .hosts()
                .report(
                    node,
                    Inspection.PREFLIGHT,
                    nodes.contains(node) ? "result=invalid\n  a.conf is missing" : "result=valid"));
  }

  @Test
  void withoutTheNewFieldsNothingIsInspected() {
    fleet.nodeWright(spec(app("1.0.0"))).runToCompletion().wait(DAY).runToCompletion();
    assertTrue(fleet.allActions().stream().noneMatch(Action.CreateInspectionJob.class::isInstance));
    assertTrue(fleet.condition("nw", "Drifted").isEmpty());
  }

  @Test
  void itRunsBeforeTheCordonAndOneBatchAhead() {
    fleet.nodeWright(spec(app("1.0.0")).preflight()).settle();
    assertEquals(List.of("n1", "n2"), fleet.nodesWithRunningJobs());
    assertEquals("PREFLIGHT", fleet.waitReason("n1", ""));
    assertEquals(List.of(), cordons());

    fleet.complete("n1", "app").complete("n2", "app").settle();
    assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
    fleet.runToCompletion();
    assertEquals(NODES, inspected(Inspection.PREFLIGHT));
    assertComplete();
    assertTrue(fleet.view("n1").record("nw").rollout().value().inspections().isEmpty());
  }

  @Test
  void everyStageGetsThePulledDigests() {
    fleet.nodeWright(spec(app("1.0.0")).preflight()).runToCompletion();
    for (Stage stage : List.of(Stage.APPLY, Stage.CONFIG, Stage.POST_INTERRUPT)) {
      assertEquals(
          Map.of("example/app:1.0.0", TestHosts.DIGEST, "example/agent:7.0.0", TestHosts.DIGEST),
          fleet.built("n3", "app", stage).orElseThrow().pulledImages());
    }
  }

  @Test
  void aWrongTagCordonsNothingAndItsCorrectionContinuesAtOnce() {
    fleet.nodeWright(spec(app("1.0.0")).preflight()).settle();
    fleet
        .waiting("n1", "app", "ImagePullBackOff")
        .waiting("n2", "app", "ImagePullBackOff")
        .settle();
    assertContains(message("NodesHeld"), "ImagePullBackOff: not found");
    assertEquals(Status.BLOCKED, fleet.published("nw").status());
    assertEquals(List.of(), cordons());
    assertEquals(List.of("n1", "n2"), inspected(Inspection.PREFLIGHT));

    edit(spec(app("1.0.1")).preflight()).runToCompletion();
    assertComplete();
  }

  @Test
  void aFailureIsRetriedWithBackOffUntilItsCauseIsGone() {
    invalidOn(NODES);
    fleet.nodeWright(spec(app("1.0.0")).preflight());
    runFor(Duration.ofMinutes(10));
    assertEquals(6, Collections.frequency(inspected(Inspection.PREFLIGHT), "n1"));
    assertEquals(2, events(EventType.PREFLIGHT_FAILED).size());

    invalidOn(List.of());
    runFor(Duration.ofMinutes(6));
    assertComplete();
  }

  @Test
  void oneUnsuitableNodeDoesNotHoldTheOthersOrTakeTheCanarysPlace() {
    invalidOn(List.of("n1"));
    fleet.nodeWright(spec(app("1.0.0")).preflight().pauseAt("1")).runToCompletion();
    assertEquals(List.of("n2"), cordons());
    approve().runToCompletion();
    assertEquals(List.of("n2", "n3", "n4"), cordons());
    assertEquals(Status.BLOCKED, fleet.status("n1", "nw"));
  }

  @Test
  void aConfigEditThatFixesTheFailureIsNotHeldBack() {
    invalidOn(List.of("n4"));
    fleet.nodeWright(spec(app("1.0.0").config("b.conf", "")).preflight()).runToCompletion();
    edit(spec(app("1.0.0").config("a.conf", "")).preflight());
    assertEquals(Map.of("a.conf", ""), fleet.delivered("nw", "app|1.0.0"));
  }

  @Test
  void itRunsWhileTheWindowIsClosedAndAgainAfterALongWait() {
    closeWindowFor(DAY);
    fleet.nodeWright(spec(app("1.0.0")).preflight()).runToCompletion();
    assertEquals(List.of("n1", "n2"), inspected(Inspection.PREFLIGHT));

    invalidOn(NODES);
    fleet.wait(DAY);
    runFor(Duration.ofMinutes(5));
    assertEquals(List.of(), cordons());
  }

  @Test
  void aRollbackPullsBothVersionsBeforeTheCordon() {
    install(spec(app("1.0.0")).preflight());
    edit(spec(app("2.0.0")).preflight()).runToCompletion();
    undo(spec(app("1.0.0")).preflight()).runToCompletion();
    assertEveryStageIsPinned();
    assertEquals("uninstall app:2.0.0", ran("n4").getFirst());
    assertComplete();
  }

  @Test
  void aFailedStageIsRetriedWithItsTag() {
    fleet.nodeWright(spec(app("1.0.0")).preflight()).settle().complete("n1", "app").settle();
    String job = fleet.job("n1", "app").orElseThrow().name();
    fail("n1").deleteJob(job).settle();
    assertEquals(Map.of(), fleet.built("n1", "app", Stage.APPLY).orElseThrow().pulledImages());
  }

  @Test
  void aPauseEndsItAndADeletionPreflightsOnlyUninstalls() {
    fleet.nodeWright(spec(app("1.0.0")).preflight()).settle();
    assertEquals(List.of(), edit(spec(app("1.0.0")).preflight().paused()).jobs());
    edit(spec(app("1.0.0")).preflight()).runNodeToCompletion("n1").allActions().clear();
    assertFalse(fleet.delete("nw").runToCompletion().exists("nw"));
    assertEquals(List.of("n1"), inspected(Inspection.PREFLIGHT));
  }

  @Test
  void aNewAnswerDoesNotKeepAnOldPreflightValid() {
    fleet.nodeWright(spec(app("1.0.0").whenRequired()).preflight()).settle();
    fleet.complete("n2", "app").settle().wait(Duration.ofHours(2));
    invalidOn(List.of("n2"));

    fleet.runToCompletion();

    assertEquals(List.of("n1", "n3", "n4"), cordons());
  }

  @Test
  void aSuspendedJobIsReplaced() {
    fleet.nodeWright(spec(app("1.0.0")).preflight()).settle();
    fleet.suspend(fleet.job("n1", "app").orElseThrow().name(), true);

    runFor(Duration.ofMinutes(5));

    assertComplete();
  }

  @Test
  void anEditDuringAStageIsValidatedBeforeItCordons() {
    Fixtures.PackageBuilder app = aPackage("app", "1.0.0").onChange("a", Interrupt.Type.REBOOT);
    fleet.nodeWright(spec(app.config("a", "1")).preflight()).settle();
    fleet.complete("n1", "app").settle().complete("n1", "app").settle();
    invalidOn(NODES);

    edit(spec(app.config("a", "2")).preflight().onFailure(RolloutSettings.OnFailure.STOP))
        .runToCompletion();

    assertEquals(List.of(), cordons());
  }

  @Test
  void theUninstallOfAFailedUpgradePullsBothVersionsBeforeTheCordon() {
    install(spec(app("1.0.0")));
    fleet.hosts().answer("n1", "live", "live");
    edit(spec(app("2.0.0").whenRequired())).complete("n1", "app").settle();
    fail("n1").allActions().clear();

    edit(spec(app("2.0.0").whenRequired().uninstall(true, true)).preflight()).runToCompletion();

    assertEquals(List.of("uninstall app:2.0.0", "uninstall app:1.0.0", "reboot"), ran("n1"));
    assertEveryStageIsPinned();
    assertComplete();
  }

  private void assertEveryStageIsPinned() {
    assertTrue(
        fleet.allActions().stream()
            .noneMatch(
                action ->
                    action instanceof Action.CreateStageJob(var job)
                        && !job.pulledImages().containsKey(job.spec().pulledImage())));
  }

  @Test
  void aWrongTagIsAStallAfterTwoMinutes() {

    fleet.nodeWright(spec(app("1.0.0")).preflight()).settle();
    fleet
        .waiting("n1", "app", "ImagePullBackOff")
        .waiting("n2", "app", "ImagePullBackOff")
        .settle();
    assertEquals("", message("Stalled"));

    fleet.wait(Duration.ofMinutes(2)).settle();

    assertContains(message("Stalled"), "ImagePullBackOff");
  }

  @Test
  void aFailureOnOneNodeIsAStallOnlyOnceTheOthersAreComplete() {
    invalidOn(List.of("n1"));
    fleet.nodeWright(spec(app("1.0.0")).preflight().pauseAt("1"));
    runFor(Duration.ofMinutes(3));
    assertEquals("", message("Stalled"));

    approve().runToCompletion();

    assertContains(message("Stalled"), "a.conf is missing");
  }
}
