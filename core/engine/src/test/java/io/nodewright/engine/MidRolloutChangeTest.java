package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.START;
import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.MaintenancePolicyBuilder.aPolicy;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Edits, reverts, resets and uninstalls in mid-rollout.
class MidRolloutChangeTest {

  private static final Duration DAY = Duration.ofDays(1);

  private final TestFleet fleet = new TestFleet().nodes("n1", "n2");

  private static Fixtures.PackageBuilder tuning(String version, String kernel) {
    return aPackage("p", version)
        .config("kernel", kernel)
        .config("motd", "hello")
        .configInterrupt("kernel", Interrupt.Type.REBOOT);
  }

  private static Fixtures.NodeWrightBuilder nw(Fixtures.PackageBuilder spec) {
    return aNodeWright("nw").budget(new Budget.Count(1)).with(spec);
  }

  private TestFleet installed(Fixtures.PackageBuilder spec) {
    return fleet.nodeWright(nw(spec)).runToCompletion();
  }

  private void closeWindow() {
    fleet.maintenance(aPolicy("policy").dailyWindowFrom(fleet.now().plus(DAY)).build()).settle();
  }

  /// Completes every Job, and lists them as `node stage version`.
  private List<String> finish() {
    List<String> ran = new ArrayList<>();
    for (List<String> nodes = fleet.settle().nodesWithRunningJobs();
        !nodes.isEmpty();
        nodes = fleet.settle().nodesWithRunningJobs()) {
      JobKey job = fleet.job(nodes.getFirst(), "p").orElseThrow().key();
      ran.add(job.node() + " " + job.stage().word() + " " + job.ref().version());
      fleet.complete(job.node(), "p");
    }
    return ran;
  }

  private List<String> finishOn(String node) {
    return finish().stream()
        .filter(each -> each.startsWith(node))
        .map(each -> each.substring(node.length() + 1))
        .toList();
  }

  private String runUntilInterrupt(String node) {
    while (fleet.settle().interruptJob(node, "p").isEmpty()) {
      fleet.complete(fleet.nodesWithRunningJobs().getFirst(), "p");
    }
    return fleet.interruptJob(node, "p").orElseThrow().resourceId();
  }

  @Test
  void aHeldEditGetsAnInterruptOfItsOwn() {
    fleet
        .deleteNode("n2")
        .nodeWright(nw(tuning("1.0.0", "1").interrupt(Interrupt.Type.REBOOT)))
        .settle();
    fleet.edit("nw", nw(tuning("1.0.0", "2").interrupt(Interrupt.Type.REBOOT)));
    String install = runUntilInterrupt("n1");
    fleet.complete("n1", "p").settle();
    assertNotEquals(install, runUntilInterrupt("n1"));
    assertEquals("2", fleet.configOfJob("n1", "p", Stage.CONFIG).get("kernel"));
  }

  @Test
  void aRetriedRebootKeepsItsIdAcrossAGeneration() {
    installed(tuning("1.0.0", "1")).edit("nw", nw(tuning("1.0.0", "2")));
    String first = runUntilInterrupt("n1");
    fleet
        .edit("nw", nw(tuning("1.0.0", "2")).priority(5))
        .deleteJob(fleet.job("n1", "p").orElseThrow().name());
    assertEquals(first, runUntilInterrupt("n1"));
  }

  @Test
  void aCorrectedServiceListIsANewInterrupt() {
    fleet.nodeWright(nw(aPackage("p", "1.0.0").restarting("a", "typo")));
    String first = runUntilInterrupt("n1");
    fleet
        .edit("nw", nw(aPackage("p", "1.0.0").restarting("b", "a")))
        .deleteJob(fleet.job("n1", "p").orElseThrow().name());
    assertNotEquals(first, runUntilInterrupt("n1"));
  }

  @Test
  void anEditThatNoNodeBeganIsRevertedWithoutAJob() {
    installed(tuning("1.0.0", "1"));
    closeWindow();
    fleet
        .edit("nw", nw(tuning("1.0.0", "2")))
        .settle()
        .edit("nw", nw(tuning("1.0.0", "1")))
        .settle();
    assertEquals(Status.COMPLETE, fleet.published("nw").status());
    fleet.wait(DAY);
    assertEquals(List.of(), finish());
  }

  @Test
  void aRevertedEditReachesNoFurtherNode() {
    installed(tuning("1.0.0", "1"))
        .edit("nw", nw(tuning("1.0.0", "2")))
        .settle()
        .edit("nw", nw(tuning("1.0.0", "1")));
    assertEquals(List.of(), finishOn("n2"));
    assertEquals("1", fleet.configOfJob("n1", "p", Stage.CONFIG).get("kernel"));
    assertEquals(Status.COMPLETE, fleet.published("nw").status());
  }

  @Test
  void anInterruptThatIsAddedForAnUnchangedKeyDoesNotRun() {
    installed(aPackage("p", "1.0.0").config("kernel", "1").config("motd", "old"))
        .edit("nw", nw(tuning("1.0.0", "1")));
    assertEquals(List.of("config 1.0.0"), finishOn("n1"));
  }

  @Test
  void aPendingRebootSurvivesALostStatus() {
    installed(tuning("1.0.0", "1")).edit("nw", nw(tuning("1.0.0", "2"))).settle().loseStatus("nw");
    assertEquals(
        List.of("config 1.0.0", "interrupt 1.0.0", "post-interrupt 1.0.0"), finishOn("n1"));
  }

  @Test
  void aPendingRebootSurvivesAReset() {
    installed(tuning("1.0.0", "1"))
        .edit("nw", nw(tuning("1.0.0", "2")))
        .settle()
        .reset("n1", "nw")
        .reset("n2", "nw");
    assertEquals(
        List.of("n1 interrupt 1.0.0", "n2 interrupt 1.0.0"),
        finish().stream().filter(each -> each.contains(" interrupt")).toList());
  }

  @Test
  void aKeyThatChangesWithTheVersionGetsItsInterrupt() {
    installed(tuning("1.0.0", "1")).edit("nw", nw(tuning("2.0.0", "2")));
    assertEquals(List.of("n1"), fleet.settle().cordoned());
    assertEquals(
        List.of("upgrade 2.0.0", "config 2.0.0", "interrupt 2.0.0", "post-interrupt 2.0.0"),
        finishOn("n1"));
  }

  @Test
  void aRecordThatAnotherToolRewroteKeepsItsConfig() {
    installed(tuning("1.0.0", "1")).edit("nw", nw(tuning("1.0.0", "2"))).settle();
    fleet.entry("n2", "nw", "p|1.0.0", Stage.CONFIG, StageState.COMPLETE);
    assertEquals(
        List.of("config 1.0.0", "interrupt 1.0.0", "post-interrupt 1.0.0"), finishOn("n2"));
  }

  @Test
  void anUninstallRemovesTheInstalledVersionWithItsOwnConfig() {
    installed(tuning("1.0.0", "1").uninstall(true, false));
    closeWindow();
    fleet.edit("nw", nw(tuning("2.0.0", "2").uninstall(true, false))).settle();
    fleet.edit("nw", nw(tuning("2.0.0", "2").uninstall(true, true)));
    assertEquals(List.of("n1 uninstall 1.0.0", "n2 uninstall 1.0.0"), finish());
    assertEquals("1", fleet.configOfJob("n1", "p", Stage.UNINSTALL).get("kernel"));
    assertEquals(List.of("p|2.0.0"), fleet.configMaps());
  }

  @Test
  void aDeletionAfterAFailedUpgradeUninstallsBothVersionsAndInterruptsOnce() {
    installed(aPackage("p", "1.0.0").uninstall(true, false));
    fleet
        .edit(
            "nw",
            nw(aPackage("p", "2.0.0").interrupt(Interrupt.Type.REBOOT).uninstall(true, false)))
        .settle();
    fleet.failAttempt("n1", "p").failJob("n1", "p", "BackoffLimitExceeded").settle().delete("nw");
    assertEquals(
        List.of("uninstall 2.0.0", "uninstall 1.0.0", "uninstall-interrupt 1.0.0"), finishOn("n1"));
    assertFalse(fleet.exists("nw"));
    assertEquals(NodeRecord.NONE, fleet.view("n1").record("nw"));
  }

  @Test
  void aResetDoesNotHideAPackageFromItsUninstall() {
    installed(aPackage("p", "1.0.0").uninstall(true, false)).reset("n1", "nw");
    fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, true)));
    assertEquals(List.of("uninstall 1.0.0"), finishOn("n1"));
  }

  @Test
  void theUninstallOfAResetPackageIsNotRecordedWhileItsNodeIsHeld() {
    installed(aPackage("p", "1.0.0").uninstall(true, false)).reset("n1", "nw").ignore("n1", true);
    fleet.edit("nw", nw(aPackage("p", "1.0.0").uninstall(true, true))).settle();
    assertEquals(Map.of(), fleet.entries("n1", "nw"));
    fleet.reset("n1", "nw").ignore("n1", false);
    assertEquals(List.of("uninstall 1.0.0"), finishOn("n1"));
  }

  @Test
  void anUninstallThatIsEnabledLaterGetsTheConfigOfItsVersion() {
    installed(tuning("1.0.0", "1"));
    fleet.edit("nw", nw(tuning("2.0.0", "2")).budget(new Budget.Count(0))).settle();
    fleet.edit("nw", nw(tuning("2.0.0", "2").uninstall(true, true))).runToCompletion();
    assertEquals("1", fleet.configOfJob("n1", "p", Stage.UNINSTALL).get("kernel"));
  }

  @Test
  void theConfigOfAnEarlierVersionOutlivesAForegroundDeletion() {
    installed(tuning("1.0.0", "1").uninstall(true, false));
    fleet
        .edit("nw", nw(tuning("2.0.0", "2").uninstall(true, false)).budget(new Budget.Count(0)))
        .settle();
    fleet.delete("nw").deletingDependents("nw", true).collectConfigMaps().settle();
    fleet.edit("nw", nw(tuning("2.0.0", "2").uninstall(true, false)));
    fleet.deletingDependents("nw", false).runToCompletion();
    assertEquals("1", fleet.configOfJob("n1", "p", Stage.UNINSTALL).get("kernel"));
  }

  @Test
  void anOwnerlessConfigMapIsDeletedWithItsNodeWright() {
    installed(tuning("1.0.0", "1").uninstall(true, false));
    fleet
        .edit("nw", nw(tuning("2.0.0", "2").uninstall(true, false)).budget(new Budget.Count(0)))
        .settle();
    fleet.edit("nw", nw(tuning("2.0.0", "2")).budget(new Budget.Count(0))).delete("nw").settle();
    assertEquals(List.of(), fleet.collectConfigMaps().configMaps());
  }

  @Test
  void anUninstallWarnsIfTheConfigOfItsVersionIsGone() {
    installed(tuning("1.0.0", "1").uninstall(true, false)).loseConfigMaps();
    fleet.edit("nw", nw(tuning("2.0.0", "2").uninstall(true, true))).reconcile("nw");
    assertEquals(1, fleet.events("ConfigNotKnown").size());
  }

  @Test
  void aRebootThatKillsItsContainerReleasesNoEditAndIsNoFailure() {
    installed(tuning("1.0.0", "1")).edit("nw", nw(tuning("1.0.0", "2"))).settle();
    fleet
        .edit("nw", nw(tuning("1.0.0", "2").config("motd", "bye")))
        .settle()
        .complete("n1", "p")
        .settle();
    var killed = new Attempt.ContainerState.Terminated(255, "Unknown", "", fleet.now());
    fleet.interruptPod("n1", "p", 0, killed, "").settle();
    assertEquals("hello", fleet.delivered("nw", "p|1.0.0").get("motd"));
    assertEquals("RUNNING", fleet.waitReason("n1", "p"));

    fleet.interruptPod("n1", "p", 2, killed, "").settle();
    assertEquals("bye", fleet.delivered("nw", "p|1.0.0").get("motd"));
  }

  @Test
  void aNodeThatWasReturnedToServiceWaitsForTheNextWindow() {
    installed(tuning("1.0.0", "1"))
        .maintenance(aPolicy("policy").dailyWindowFrom(fleet.now()).build());
    fleet.edit("nw", nw(tuning("1.0.0", "2"))).settle().complete("n1", "p");
    fleet.edit("nw", nw(tuning("1.0.0", "2")).paused()).ignore("n1", true).settle();
    fleet.cordon("n1", false).settle().ignore("n1", false);
    fleet.wait(Duration.ofHours(2)).edit("nw", nw(tuning("1.0.0", "2"))).settle();
    assertEquals(List.of(), fleet.cordoned());
    fleet.wait(Duration.ofMinutes(1)).settle().wait(Duration.ofHours(22));
    assertEquals(List.of("interrupt 1.0.0", "post-interrupt 1.0.0"), finishOn("n1"));
  }

  @Test
  void clearingOneVersionDoesNotBringBackTheOneBefore() {
    installed(aPackage("p", "1.0.0")).edit("nw", nw(aPackage("p", "2.0.0"))).settle();
    fleet.patch(
        "n1",
        "nw",
        new NodeEdit.PutRecords(
            new TreeMap<>(), new TreeSet<>(List.of(PackageRef.parse("p|2.0.0")))));
    fleet.edit("nw", nw(aPackage("p", "1.0.0")));
    assertEquals(List.of("apply 1.0.0", "config 1.0.0"), finishOn("n1"));
  }

  @Test
  void onlyAnOverriddenAgentIgnoresItsMarkersAfterADowngrade() {
    installed(aPackage("p", "2.0.0")).edit("nw", nw(aPackage("p", "1.0.0"))).settle();
    assertFalse(fleet.built("n1", "p", Stage.APPLY).orElseThrow().ignoreMarkers());
    fleet
        .edit("nw", nw(aPackage("p", "1.0.0").agentImage("example/agent:6.4.2")))
        .settleUntil(() -> fleet.built("n1", "p", Stage.APPLY).orElseThrow().ignoreMarkers());
  }

  @Test
  void aRerunDoesNotLetADrainOutlastItsWindow() {
    fleet.deleteNode("n2").maintenance(aPolicy("policy").dailyWindowFrom(START).build());
    fleet
        .nodeWright(
            nw(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT))
                .protecting("job", "training"))
        .runToCompletion();
    fleet.pods().add(aPod("trainer").label("job", "training"));
    fleet.pendingEntry("n1", "nw", "p|1.0.0", Stage.APPLY, StageState.IN_PROGRESS);
    assertEquals(List.of("n1"), fleet.settle().cordoned());
    assertEquals(List.of(), fleet.wait(Duration.ofHours(2)).settle().cordoned());
  }

  @Test
  void anEditWithSequencingAllHoldsLaterNodeWrightsImmediately() {
    Fixtures.NodeWrightBuilder later = aNodeWright("later").priority(300);
    fleet
        .nodeWright(nw(tuning("1.0.0", "1")).sequencing(Sequencing.ALL))
        .nodeWright(later.with(aPackage("q", "1.0.0")))
        .runToCompletion();
    fleet
        .edit("nw", nw(tuning("1.0.0", "2")).sequencing(Sequencing.ALL))
        .edit("later", later.with(aPackage("q", "2.0.0")));
    IntStream.range(0, 4).forEach(_ -> fleet.reconcile("later"));
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
  }

  @Test
  void aHeldEditUncordonsAFinishedNodeButDoesNotCompleteIt() {
    fleet.nodeWright(nw(tuning("1.0.0", "1").interrupt(Interrupt.Type.REBOOT))).settle();
    fleet
        .edit("nw", nw(tuning("1.0.0", "2").interrupt(Interrupt.Type.REBOOT)))
        .runNodeToCompletion("n1");
    assertEquals(List.of("n2"), fleet.cordoned());
    assertEquals(Status.WAITING, fleet.status("n1", "nw"));
    assertEquals("0/2", fleet.published("nw").completeNodes());
    assertTrue(fleet.built("n2", "p", Stage.APPLY).orElseThrow().heldConfig());
  }
}
