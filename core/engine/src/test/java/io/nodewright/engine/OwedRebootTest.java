package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.rollout.Taint;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// When a package's reboot runs, and which other reboots of the node can take its place.
class OwedRebootTest {

  private final TestFleet fleet = new TestFleet().nodes("n1");

  private static Fixtures.PackageBuilder rebooting(String name) {
    return aPackage(name, "1.0.0").interrupt(Interrupt.Type.REBOOT);
  }

  private void complete(String name, int stages) {
    for (int stage = 0; stage < stages; stage++) {
      fleet.settle().complete("n1", name);
    }
    fleet.settle();
  }

  @Test
  void aRebootThatEndsItsOwnContainerIsNoErrorUntilTheRetryFails() {
    fleet.nodeWright(aNodeWright("nw").with(rebooting("p")));
    complete("p", 2);
    var killed = new Attempt.ContainerState.Terminated(255, "Unknown", "", fleet.now());

    fleet.interruptPod("n1", "p", 0, killed, "").reconcile("nw");
    assertEquals(List.of(), fleet.events("interrupt"));

    fleet.interruptPod("n1", "p", 1, killed, "").reconcile("nw");
    assertEquals(
        List.of("Node: Package [p:1.0.0] state erroring on [nodewright:nw]"),
        fleet.events("interrupt"));
  }

  @Test
  void aRebootBeforeConfigDoesNotCount() {
    fleet.settings(Fixtures.reapplying()).nodeWright(aNodeWright("nw").with(rebooting("p")));
    complete("p", 1);
    fleet.reboot("n1");
    complete("p", 2);
    assertEquals("interrupt", fleet.running("n1", "p"));
  }

  @Test
  void aBootWithAHalfReappliedPackageIsFollowedByOneMoreReboot() {
    fleet
        .settings(Fixtures.reapplying())
        .nodeWright(aNodeWright("nw").with(rebooting("p")))
        .runToCompletion();
    fleet.reboot("n1").settle().reboot("n1");
    complete("p", 2);
    assertEquals("interrupt", fleet.running("n1", "p"));

    fleet.reboot("n1");
    complete("p", 2);
    assertEquals("post-interrupt", fleet.running("n1", "p"));
  }

  @Test
  void aSecondRebootBeforeAReapplyCausesNoThird() {
    Fixtures.NodeWrightBuilder spec = aNodeWright("nw").with(rebooting("p"));
    fleet.settings(Fixtures.reapplying()).nodeWright(spec).runToCompletion().ignore("n1", true);
    fleet.reboot("n1").settle().reboot("n1").settle().ignore("n1", false);
    complete("p", 2);
    assertEquals("post-interrupt", fleet.running("n1", "p"));
  }

  @Test
  void anotherPackagesEarlierInterruptDoesNotCount() {
    fleet
        .nodeWright(aNodeWright("nw").with(rebooting("a")))
        .runToCompletion()
        .edit("nw", aNodeWright("nw").with(rebooting("a")).with(rebooting("b")))
        .settle()
        .complete("n1", "b")
        .settle()
        .loseJob("n1", "b")
        .pendingEntry("n1", "nw", "b|1.0.0", Stage.INTERRUPT, StageState.SKIPPED)
        .settle();
    assertEquals("interrupt/skipped", fleet.at("n1", "nw", "b|1.0.0"));
  }

  @Test
  void anUninstallEndsWithItsReboot() {
    fleet
        .nodeWright(aNodeWright("nw").with(rebooting("p").uninstall(true, false)))
        .runToCompletion()
        .edit("nw", aNodeWright("nw").with(rebooting("p").uninstall(true, true)));
    complete("p", 1);
    assertEquals("uninstall-interrupt", fleet.running("n1", "p"));
  }

  @Test
  void aDependentsUninstallRebootDoesNotWaitForItsDependency() {
    fleet
        .nodeWright(
            aNodeWright("nw")
                .with(rebooting("base").uninstall(true, false))
                .with(rebooting("top").dependsOn("base", "1.0.0").uninstall(true, false)))
        .runToCompletion()
        .delete("nw");
    complete("top", 1);
    assertEquals("uninstall-interrupt", fleet.running("n1", "top"));
  }

  @Test
  void aRebootingNodeThatIsNotReadyIsNotBlocked() {
    fleet.nodeWright(aNodeWright("nw").with(rebooting("p")));
    complete("p", 2);
    fleet.taint("n1", new Taint("node.kubernetes.io/unreachable", "", "NoExecute"));
    fleet.deleteJob(fleet.job("n1", "p").orElseThrow().name()).settle();
    assertEquals("interrupt", fleet.running("n1", "p"));
  }

  @Test
  void aLaterNodeWrightWaitsUntilAnEarlierOneIsReapplied() {
    fleet
        .settings(Fixtures.reapplying())
        .nodeWright(aNodeWright("first").priority(1).with(aPackage("a", "1.0.0")))
        .nodeWright(aNodeWright("later").priority(2).with(aPackage("b", "1.0.0")))
        .runToCompletion()
        .reboot("n1");
    for (int i = 0; i < 10; i++) {
      fleet.reconcile("later");
    }
    assertEquals(List.of(), fleet.nodesWithRunningJobs());
    assertEquals("apply", fleet.settle().running("n1", "a"));
  }

  @Test
  void onlyTheChangedKeysInterruptRuns() {
    Function<String, Fixtures.NodeWrightBuilder> spec =
        value ->
            aNodeWright("nw")
                .with(
                    aPackage("p", "1.0.0")
                        .config("kernel", "1")
                        .onChange("kernel", Interrupt.Type.REBOOT)
                        .config("runtime", value)
                        .onChange("runtime", Interrupt.Type.SERVICE, "containerd"));
    fleet.nodeWright(spec.apply("1")).runToCompletion().edit("nw", spec.apply("2"));
    complete("p", 1);
    assertEquals(
        Interrupt.Type.SERVICE, fleet.interruptJob("n1", "p").orElseThrow().interrupt().type());
  }

  @Test
  void aSuspendedRebootDoesNotResumeBesideAnotherJob() {
    var spec = aNodeWright("nw").with(rebooting("p"));
    fleet.nodeWright(spec);
    complete("p", 2);
    fleet
        .edit("nw", spec.paused())
        .settle()
        .foreignJob("n1", "other")
        .edit("nw", aNodeWright("nw").with(rebooting("p")))
        .settle();
    assertTrue(fleet.job("n1", "p").orElseThrow().suspended());
    assertFalse(fleet.deleteForeignJob("other").settle().job("n1", "p").orElseThrow().suspended());
  }

  @Test
  void independentUninstallsShareOneReboot() {
    fleet
        .nodeWright(
            aNodeWright("nw")
                .with(rebooting("a").uninstall(true, false))
                .with(rebooting("b").uninstall(true, false)))
        .runToCompletion()
        .delete("nw");
    complete("a", 1);
    assertEquals("WAITS_FOR_INTERRUPT", fleet.waitReason("n1", "a"));
    assertTrue(
        fleet.waitMessage("n1", "a").endsWith("waiting for b:1.0.0"), fleet.waitMessage("n1", "a"));
    complete("b", 1);
    assertEquals(2, fleet.interruptJob("n1", "a").orElseThrow().covers().size());
  }
}
