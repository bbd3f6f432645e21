package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The remedies for a failing interrupt.
class InterruptRemediesTest extends SharedInterruptFixture {

  /// How far the interrupt has failed when the user acts.
  enum Failure {
    RETRYING,
    PERMANENT,
    /// As stored by a release that marked only the package that the Job is named after.
    RETRYING_BEFORE_AN_UPGRADE,
    PERMANENT_BEFORE_AN_UPGRADE
  }

  InterruptRemediesTest(String names, String affected) {
    super(names, affected);
  }

  @ParameterizedTest
  @EnumSource
  void theFailureShowsOnEveryPackageAndNothingReruns(Failure failure) {
    fail(failure).settle();

    for (String name : names) {
      assertEquals("interrupt/erroring", fleet.at("n1", "nw", name + "|1.0.0"));
      assertEquals(permanent(failure) ? 3 : 2, fleet.restarts("n1", "nw", name + "|1.0.0"));
      assertTrue(fleet.waitMessage("n1", name).endsWith("last error: no such unit"));
    }
    assertEquals(
        permanent(failure) ? Status.ERRORING : Status.IN_PROGRESS, fleet.status("n1", "nw"));
    assertEquals(List.of(), started());
  }

  @Test
  void theMessageCountsTheFirstRunAndNamesThePackages() {
    assertEquals(
        "stage interrupt%s failed permanently after 4 attempt(s); last error: no such unit"
            .formatted(sharedBy()),
        fail(Failure.PERMANENT).waitMessage("n1", affected));
  }

  @ParameterizedTest
  @EnumSource
  void aConfigEditRunsBeforeOneNewInterrupt(Failure failure) {
    fail(failure);
    edit(restarting(affected, "1.0.0").config("k", "fixed"));
    assertRecoversWith("config");
  }

  @ParameterizedTest
  @EnumSource
  void aNewVersionRunsBeforeOneNewInterrupt(Failure failure) {
    fail(failure);
    edit(restarting(affected, "2.0.0"));
    assertRecoversWith("upgrade", "config");
  }

  @ParameterizedTest
  @EnumSource
  void aRemovalLeavesTheInterruptToTheOthers(Failure failure) {
    fail(failure);
    packages.remove(affected);
    fleet.edit("nw", spec());
    assertRecoversWith();
  }

  @ParameterizedTest
  @EnumSource
  void aRerunOrPackageResetRunsBeforeOneNewInterrupt(Failure failure) {
    fail(failure);
    editRecords(records -> records.remove(new PackageRef(affected, "1.0.0")));
    assertRecoversWith("apply", "config");
  }

  @ParameterizedTest
  @EnumSource(names = {"PERMANENT", "PERMANENT_BEFORE_AN_UPGRADE"})
  void aRerunOfTheInterruptReplacesTheFailedJob(Failure failure) {
    fail(failure);
    rerunInterrupt();
    assertRecoversWith();
  }

  @Test
  void aRerunOfTheInterruptLeavesARunningJobAlone() {
    reachInterrupt();
    rerunInterrupt();
    assertEquals(Status.COMPLETE, fleet.runToCompletion().status("n1", "nw"));
    assertEquals(List.of(), started());
  }

  @ParameterizedTest
  @EnumSource
  void deletingTheJobRetriesItForEveryPackage(Failure failure) {
    fail(failure).deleteJob("nw-interrupt-service-n1");
    assertRecoversWith();
  }

  @Test
  void anUninstallPrecedesTheRetryOfTheOthers() {
    fail(Failure.PERMANENT);
    edit(restarting(affected, "1.0.0").uninstall(true, true)).runToCompletion();

    assertEquals("uninstall " + affected, started().getFirst());
    assertEquals("schedulable", fleet.cordon("n1"));
  }

  @Test
  void theRemedyNamesOnlyTheEditsThatEndTheJob() {
    assertEquals(
        "fix the cause, then delete Job nw-interrupt-service-n1, or change the package's version or configMap",
        fail(Failure.PERMANENT).findWait("n1", affected).orElseThrow().remedy());

    edit(restarting(affected, "1.0.0").uninstall(true, true)).settle().complete("n1", affected);
    fleet.settle().interruptPod("n1", affected, 3, BACK_OFF, "no such unit").settle();

    assertEquals(
        "fix the cause, then delete Job nw-uninstall-interrupt-service-n1",
        fleet.findWait("n1", affected).orElseThrow().remedy());
  }

  @Test
  void aDeletionUninstallsWithoutRetryingTheFailedInterrupt() {
    packages.put(affected, restarting(affected, "1.0.0").uninstall(true, false));
    fail(Failure.PERMANENT).delete("nw").runToCompletion();

    assertEquals(List.of("uninstall " + affected, "uninstall-interrupt " + affected), started());
    assertFalse(fleet.exists("nw"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8})
  void aConfigEditSurvivesACrashAndASlowDeletion(int writes) {
    fail(Failure.PERMANENT).deletionsTakeTime();
    edit(restarting(affected, "1.0.0").config("k", "fixed")).killAfter(writes).settle();
    for (int i = 0; i < 3; i++) {
      fleet.deletionsEnd().runToCompletion();
    }
    assertRecoversWith("config");
  }

  @ParameterizedTest
  @CsvSource({"30, 2", "30, 0", "0, 0"})
  void theDeadlineIsTheLongestFiniteTimeout(int own, int others) {
    packages.replaceAll(
        (name, each) ->
            each.stageTimeout(Duration.ofMinutes(name.equals(affected) ? own : others)));
    reachInterrupt();
    assertEquals(Duration.ofMinutes(own), fleet.interruptJob("n1", "a").orElseThrow().deadline());
  }

  private static boolean permanent(Failure failure) {
    return failure == Failure.PERMANENT || failure == Failure.PERMANENT_BEFORE_AN_UPGRADE;
  }

  private TestFleet edit(Fixtures.PackageBuilder changed) {
    packages.put(affected, changed);
    return fleet.edit("nw", spec());
  }

  private TestFleet fail(Failure failure) {
    reachInterrupt();
    fleet.interruptPod("n1", "a", permanent(failure) ? 3 : 2, BACK_OFF, "no such unit").settle();
    if (failure == Failure.RETRYING_BEFORE_AN_UPGRADE
        || failure == Failure.PERMANENT_BEFORE_AN_UPGRADE) {
      editRecords(
          records ->
              records.replaceAll(
                  (ref, each) -> ref.name().equals("a") ? each : each.with(StageState.SKIPPED, 0)));
    }
    return fleet;
  }

  private void rerunInterrupt() {
    PackageSpec spec = restarting(affected, "1.0.0").build();
    editRecords(
        records ->
            records.computeIfPresent(spec.ref(), (_, each) -> each.movedTo(Stage.INTERRUPT, spec)));
  }

  private void editRecords(Consumer<SortedMap<PackageRef, PackageRecord>> edit) {
    SortedMap<PackageRef, PackageRecord> records = new TreeMap<>(fleet.entries("n1", "nw"));
    edit.accept(records);
    fleet.record("n1", "nw", new NodeState.Known(records));
  }

  /// Asserts that these stages of the affected package run, and then one interrupt for all.
  private void assertRecoversWith(String... stages) {
    fleet.runToCompletion();
    List<String> expected = new ArrayList<>();
    Stream.of(stages).forEach(stage -> expected.add(stage + " " + affected));
    if (!packages.isEmpty()) {
      expected.add("interrupt " + String.join(" ", packages.keySet()));
    }
    assertEquals(expected, started());
    assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
    assertEquals("schedulable", fleet.cordon("n1"));
  }

  /// The Jobs created since the interrupt first started, without `post-interrupt`.
  private List<String> started() {
    List<String> jobs = new ArrayList<>();
    for (Action action : fleet.allActions()) {
      if (action instanceof Action.CreateStageJob(var job)
          && job.key().stage() != Stage.POST_INTERRUPT) {
        jobs.add(job.key().stage().word() + " " + job.key().ref().name());
      } else if (action instanceof Action.CreateInterruptJob(var job)) {
        jobs.add(job.key().stage().word() + " " + String.join(" ", job.interrupt().services()));
      }
    }
    return jobs;
  }
}
