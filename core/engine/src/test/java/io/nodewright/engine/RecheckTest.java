package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.engine.status.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class RecheckTest extends InspectionFixture {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final PackageRef APP = new PackageRef("app", "1.0.0");

  private static Fixtures.PackageBuilder checked() {
    return app("1.0.0").recheck(HOUR);
  }

  /// Makes rechecks on these nodes report `result` until the nodes are repaired.
  private void report(String result, String... nodes) {
    Stream.of(nodes).forEach(fleet.hosts()::repairable);
    keepReporting(result, nodes);
  }

  private void keepReporting(String result, String... nodes) {
    Stream.of(nodes)
        .forEach(
            node ->
                fleet
                    .hosts()
                    .report(node, Inspection.RECHECK, "result=" + result + "\n  /etc/a differs"));
  }

  private Condition drifted() {
    return fleet.condition("nw", "Drifted").orElseThrow();
  }

  private PackageInspections stored(String node) {
    return fleet.view(node).record("nw").rollout().value().inspections().of(APP);
  }

  private TestFleet verify(String node) {
    RolloutRecord record = fleet.view(node).record("nw").rollout().value();
    PackageInspections asked =
        stored(node).toBuilder().requested(stored(node).answered() + 1).build();
    return fleet
        .patch(
            node,
            "nw",
            new NodeEdit.PutRolloutRecord(
                record.withInspections(record.inspections().with(APP, asked))))
        .settle();
  }

  @Test
  void driftIsReportedWithItsOutputAndChangesNothing() {
    install(spec(checked()));
    assertTrue(drifted().unknown());
    runFor(HOUR);
    assertEquals("Clean", drifted().reason());

    report("drifted", "n2");
    runFor(HOUR.multipliedBy(2));
    fleet.loseStatus("nw").settle();
    assertContains(message("Drifted"), "on n2 (package app): /etc/a differs");
    assertEquals(1, events(EventType.DRIFT_DETECTED).size());
    assertEquals(List.of(), reached());
    assertComplete();

    assertTrue(edit(spec(app("1.0.0"))).condition("nw", "Drifted").isEmpty());
  }

  @Test
  void aCheckThatCannotRunIsUnknown() {
    install(spec(checked().repairing()));
    runFor(HOUR);
    verify("n1").waiting("n1", "app", "ImagePullBackOff").settle();
    assertTrue(drifted().unknown());
    assertContains(drifted().message(), "ImagePullBackOff");
    assertEquals(List.of(), reached());
  }

  @Test
  void aCleanResultLapsesWhenTheNodeCannotBeChecked() {
    install(spec(checked()));
    runFor(HOUR);
    fleet.taint("n1", new Taint("node.kubernetes.io/unreachable", "", "NoSchedule"));
    runFor(HOUR.multipliedBy(3));
    assertContains(drifted().message(), "CheckFailed on n1 (package app): its check is overdue");
  }

  @Test
  void checksAreSpreadOutAndAnOutageCausesNoBurst() {
    IntStream.range(0, 56).forEach(i -> fleet.nodes("worker-" + i));
    install(aNodeWright("nw").with(aPackage("app", "1.0.0").recheck(HOUR)));
    runFor(Duration.ofMinutes(15));
    int quarter = inspected(Inspection.RECHECK).size();
    assertTrue(quarter >= 8 && quarter <= 24, quarter + " of 60");

    fleet.allActions().clear();
    fleet.wait(DAY).runToCompletion();
    int atOnce = inspected(Inspection.RECHECK).size();
    assertTrue(atOnce >= 1 && atOnce <= 3, atOnce + " of 60");
    runFor(Duration.ofMinutes(35));
    assertEquals("Clean", drifted().reason());
  }

  @Test
  void noCheckRunsBesideAStage() {
    install(spec(checked()));
    fleet.foreignJob("n1", "other");
    verify("n1");
    assertEquals(List.of(), inspected(Inspection.RECHECK));

    fleet
        .deleteForeignJob("other")
        .settle()
        .nodeWright(aNodeWright("zz").with(aPackage("late", "1.0.0")))
        .settle();
    assertEquals("INSPECTING", fleet.waitReason("n1", "late"));
  }

  @Test
  void verifyWorksWithoutRecheckAndIsDeclinedOnAnIgnoredNode() {
    install(spec(app("1.0.0")));
    report("drifted", "n1");
    verify("n1").runToCompletion();
    assertEquals(1, stored("n1").answered());
    assertTrue(drifted().holds());

    fleet.ignore("n2", true);
    verify("n2");
    assertEquals(PackageInspections.NONE, stored("n2"));
  }

  @Test
  void aRepairRunsEveryStepAgainUnderTheBudget() {
    install(spec(checked().repairing()));
    report("drifted", "n1", "n3");
    verify("n1");
    verify("n3").complete("n1", "app").complete("n3", "app").settle();
    assertEquals(List.of("n1"), fleet.cordoned());
    assertEquals("Repairing", drifted().reason());

    fleet.runToCompletion();
    assertEquals(
        List.of("apply app:1.0.0", "config app:1.0.0", "reboot", "post-interrupt app:1.0.0"),
        ran("n3"));
    assertTrue(fleet.built("n3", "app", Stage.APPLY).orElseThrow().ignoreMarkers());
    assertFalse(drifted().holds());
    assertComplete();
  }

  @Test
  void aRepairWaitsForTheWindowAndAManualFixCancelsIt() {
    install(spec(checked().repairing()));
    closeWindowFor(DAY);
    report("drifted", "n1");
    runFor(HOUR);
    assertEquals("MAINTENANCE_WINDOW", fleet.waitReason("n1", ""));

    report("clean", "n1");
    runFor(HOUR);
    assertEquals(List.of(), cordons());
    assertComplete();
  }

  @Test
  void anUpgradeReplacesAWaitingRepair() {
    install(spec(checked().repairing()));
    closeWindowFor(DAY);
    report("drifted", "n1");
    verify("n1").runToCompletion();
    edit(spec(app("2.0.0"))).withoutMaintenance("p").runToCompletion();
    assertEquals("upgrade app:2.0.0", ran("n1").getFirst());
  }

  @Test
  void eachRoundOfRepairsWaitsForItsOwnApproval() {
    install(spec(checked().repairing()));
    edit(spec(checked().repairing()).pauseAt("1"));
    for (int round = 0; round < 2; round++) {
      fleet.allActions().clear();
      report("drifted", "n1", "n2", "n3");
      runFor(HOUR);
      String canary = reached().getFirst();
      report("clean", canary);
      fleet.loseStatus("nw");
      runFor(HOUR.multipliedBy(5));
      assertEquals(List.of(canary), reached());
      assertContains(message("AwaitingApproval"), "repair");

      approve().runToCompletion();
      assertEquals(3, reached().size());
      assertEquals(1, events(EventType.ROLLOUT_APPROVED).size());
      assertComplete();
    }
  }

  @Test
  void repairsStopWhenTheNodeKeepsDriftingAndResumeAfterAReset() {
    install(spec(checked().repairing()));
    for (int i = 0; i < 5; i++) {
      report("clean", "n1");
      verify("n1").runToCompletion();
      report("drifted", "n1");
      runFor(HOUR);
    }
    assertEquals(List.of("n1", "n1", "n1"), cordons());
    assertEquals("RepairsExhausted", drifted().reason());

    report("clean", "n1");
    fleet.reset("n1", "nw").runToCompletion().allActions().clear();
    report("drifted", "n1");
    runFor(HOUR);
    assertEquals(List.of("n1"), cordons());
  }

  @Test
  void aFailedRepairStopsOtherRepairsButRollsNothingBack() {
    install(spec(app("0.9.0")));
    edit(spec(checked().repairing())
            .budget(new Budget.Count(2))
            .onFailure(RolloutSettings.OnFailure.ROLLBACK))
        .runToCompletion();
    report("drifted", "n1", "n2");
    verify("n1").complete("n1", "app").settle();
    fail("n1");
    verify("n2").runToCompletion();
    assertEquals("ROLLOUT_STOPPED", fleet.waitReason("n2", ""));
    assertEquals("", message("RolledBack"));
  }

  @Test
  void aConfigEditWaitsForARepairsRunningStage() {
    install(spec(checked().repairing().config("a", "1")));
    report("drifted", "n1");
    verify("n1").complete("n1", "app").settle();

    edit(spec(checked().repairing().config("a", "2")));
    assertEquals(Map.of("a", "1"), fleet.delivered("nw", APP.key()));

    fleet.runToCompletion();
    assertEquals(Map.of("a", "2"), fleet.delivered("nw", APP.key()));
    assertComplete();
  }

  @Test
  void repairsNeedApprovalEvenIfOneNodeNeverCompletedTheRevision() {
    install(spec(checked().repairing()).budget(new Budget.Unset()).pauseAt("1"));
    approve().runNodeToCompletion("n2").runNodeToCompletion("n3");
    fail("n4");
    report("drifted", "n1", "n2", "n3");
    runFor(HOUR);
    assertEquals(1, reached().size());
    approve().runToCompletion();
    assertEquals(3, reached().size());
    assertEquals("", message("AwaitingApproval"));
  }

  @Test
  void aConfigEditKeepsAWaitingRepairAndItsReboot() {
    install(spec(checked().repairing()));
    closeWindowFor(DAY);
    report("drifted", "n1");
    verify("n1").runToCompletion();
    edit(spec(checked().repairing().config("other", "1"))).runToCompletion();
    assertEquals(List.of("n2", "n3", "n4"), reached());
    assertContains(message("Drifted"), "/etc/a differs");

    fleet.withoutMaintenance("p").runToCompletion();
    assertEquals(
        List.of("apply app:1.0.0", "config app:1.0.0", "reboot", "post-interrupt app:1.0.0"),
        ran("n1"));
    assertComplete();
  }

  @Test
  void reportedDriftIsCheckedAgainRightAfterAnEditOrAReset() {
    install(spec(checked()));
    report("drifted", "n1");
    verify("n1").runToCompletion();
    edit(spec(checked().config("other", "1"))).runToCompletion();
    assertEquals("DriftDetected", drifted().reason());

    report("clean", "n1");
    fleet.reset("n1", "nw").runToCompletion();
    assertTrue(fleet.built("n1", "app", Stage.APPLY).orElseThrow().ignoreMarkers());
    assertEquals(InspectionOutcome.CLEAN, stored("n1").latest(Inspection.RECHECK).outcome());
  }

  @Test
  void oldDriftIsConfirmedBeforeTheCordon() {
    install(spec(checked()));
    report("drifted", "n1", "n2");
    verify("n1");
    verify("n2").runToCompletion().wait(Duration.ofSeconds(5));
    report("clean", "n1");
    edit(spec(checked().repairing())).runToCompletion();
    assertEquals(List.of("n2"), cordons());
    assertComplete();
  }

  @Test
  void aLiveRepairIsNotCleanUntilThePostInterruptChecksPass() {
    install(spec(checked().repairing().whenRequired()));
    fleet.hosts().answer("n1", "live", "live");
    keepReporting("drifted", "n1");
    verify("n1").runToCompletion();
    assertEquals("RepairsExhausted", drifted().reason());
    assertTrue(
        fleet.allActions().stream()
            .noneMatch(
                action ->
                    action instanceof Action.CreateInspectionJob(var job)
                        && job.key().inspection() == Inspection.RECHECK
                        && !job.stages().contains(Stage.POST_INTERRUPT)));
  }

  @Test
  void regularUpdatesNeverExhaustTheRepairsEvenWithFailedChecksBetween() {
    install(spec(checked().repairing()));
    for (int i = 0; i < 5; i++) {
      report("unknown", "n1");
      verify("n1").runToCompletion();
      report("outdated", "n1");
      runFor(HOUR);
    }
    assertEquals(5, cordons().size());
    assertEquals("Clean", drifted().reason());
  }

  @Test
  void anUpdateThatNoRepairInstallsExhaustsThem() {
    install(spec(checked().repairing()));
    keepReporting("outdated", "n1");
    runFor(HOUR.multipliedBy(6));
    assertEquals(3, cordons().size());
    assertEquals("RepairsExhausted", drifted().reason());
  }

  @Test
  void repairsOfCanariesStopAtTheFirstStepWhileTheRevisionWaits() {
    install(spec(checked().repairing()).budget(new Budget.Unset()).pauseAt("1", "3"));
    approve().runToCompletion().allActions().clear();
    report("drifted", "n1", "n2", "n3");
    runFor(HOUR);
    assertEquals(1, cordons().size());
    assertContains(message("AwaitingApproval"), "revision 1 has reached 3");

    approve().runToCompletion();
    assertEquals(List.of("n4"), reached().subList(1, reached().size()));
    assertContains(message("AwaitingApproval"), "repair");
    approve().runToCompletion();
    assertComplete();
  }

  @Test
  void aLiveRepairOfConfigIsFollowedByThePostInterruptChecks() {
    install(
        spec(
            aPackage("app", "1.0.0")
                .config("a", "1")
                .onChange("a", Interrupt.Type.REBOOT)
                .whenRequired("a")
                .recheck(HOUR)
                .repairing()));
    fleet.hosts().answer("n1", "live", "live");
    report("drifted", "n1");
    verify("n1").runToCompletion();
    assertEquals(
        List.of(Stage.CONFIG, Stage.POST_INTERRUPT),
        fleet.allActions().stream()
            .flatMap(
                action ->
                    action instanceof Action.CreateInspectionJob(var job)
                            && job.key().node().equals("n1")
                            && job.key().inspection() == Inspection.RECHECK
                        ? Stream.of(job.stages().getLast())
                        : Stream.empty())
            .toList());
  }

  @Test
  void aCrowdedNodeStoresNoOutputAndAFullOneNoResult() {
    install(spec(checked()));
    fillAnnotations("n1", 150);
    fillAnnotations("n2", 210);
    report("drifted", "n1", "n2");
    runFor(HOUR.multipliedBy(3));
    assertEquals("[truncated]", stored("n1").latest(Inspection.RECHECK).message().strip());
    assertEquals(PackageInspections.NONE, stored("n2"));
    assertContains(message("Drifted"), "no room for the result");
  }

  @Test
  void theApprovalOfAnOpenRoundDoesNotCoverLaterDrift() {
    install(spec(checked().repairing()));
    edit(
        spec(checked().repairing())
            .pauseAt("1")
            .budget(new Budget.Unset())
            .protecting("job", "training"));
    fleet.pods().add(aPod("trainer").on("n2").label("job", "training"));
    report("drifted", "n1");
    runFor(Duration.ofMinutes(1));
    verify("n1").runToCompletion();
    report("drifted", "n2");
    verify("n2").runToCompletion();
    approve();
    runFor(HOUR.multipliedBy(3));
    fleet.allActions().clear();

    report("drifted", "n3", "n4");
    runFor(HOUR.multipliedBy(2));

    fleet.pods().gone("trainer");
    fleet.runToCompletion();

    assertEquals(List.of("n2"), reached());
    assertSays("AwaitingApproval", "the repair of drift");
  }

  @Test
  void repairsAndRelabeledNodesNeedApprovalsOfTheirOwn() {
    fleet.relabel("n1", "pool", "a").relabel("n2", "pool", "a");
    install(spec(checked().repairing()).selecting("pool", "a").pauseAt("1", "3"));
    approve().runToCompletion().allActions().clear();
    fleet.taint("n3", new Taint("held", "", "NoSchedule")).relabel("n3", "pool", "a");
    report("drifted", "n1", "n2");
    runFor(HOUR.multipliedBy(2));
    assertSays("AwaitingApproval", "the repair of drift");
    approve().runToCompletion();
    assertEquals(Set.of("n1", "n2"), Set.copyOf(reached()));

    fleet.taint("n3").relabel("n4", "pool", "a").runToCompletion();

    assertEquals(List.of(), ran("n4"));
    assertSays("AwaitingApproval", "waits for approval");
  }
}
