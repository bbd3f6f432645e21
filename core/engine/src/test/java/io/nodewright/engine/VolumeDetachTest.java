package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.snapshot.NodeTeardown;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeDetachTest {
  private static final List<String> DISK = List.of("kubernetes.io/csi/ebs^vol-1");
  private final TestFleet fleet = new TestFleet().nodes("n1");

  private TestFleet volumes(List<String> attached, List<String> inUse) {
    return fleet.teardown("n1", new NodeTeardown(false, attached, inUse));
  }

  private void runUntilTheInterrupt(Fixtures.PackageBuilder spec, Duration timeout) {
    volumes(DISK, DISK)
        .nodeWright(
            aNodeWright("nw")
                .with(spec)
                .draining(
                    new DrainSettings(
                        false, true, true, true, Duration.ZERO, Duration.ofSeconds(-1), timeout)));
    fleet.settle().complete("n1", "kernel").settle().complete("n1", "kernel").settle();
  }

  private void runUntilTheReboot() {
    runUntilTheInterrupt(
        MaintenancePolicyFixture.kernel(), DrainSettings.DEFAULTS.volumeDetachTimeout());
  }

  private boolean interrupted() {
    return fleet.settle().running("n1", "kernel").equals("interrupt");
  }

  @Test
  void aRebootWaitsUntilTheVolumeIsUnmountedAndDetached() {
    runUntilTheReboot();
    assertEquals("WAITS_FOR_VOLUMES", fleet.waitReason("n1", "kernel"));
    assertTrue(
        fleet.waitMessage("n1", "kernel").endsWith("to detach: kubernetes.io/csi/ebs^vol-1"));
    volumes(DISK, List.of()).wait(Duration.ofMinutes(1));
    assertFalse(interrupted());
    volumes(List.of(), List.of());
    assertTrue(interrupted());
  }

  @Test
  void theWaitEndsAfterTwoMinutesWithAWarning() {
    runUntilTheReboot();
    fleet.loseStatus("nw").wait(Duration.ofSeconds(115));
    assertFalse(interrupted());
    fleet.wait(Duration.ofSeconds(5)).reconcile("nw");
    assertFalse(fleet.events("VolumeDetachTimeout").isEmpty());
    assertTrue(interrupted());
  }

  @Test
  void zeroDisablesTheWait() {
    runUntilTheInterrupt(MaintenancePolicyFixture.kernel(), Duration.ZERO);
    assertTrue(interrupted());
  }

  @Test
  void aServiceRestartDoesNotWait() {
    runUntilTheInterrupt(
        aPackage("kernel", "1.0.0").restarting("containerd"), Duration.ofMinutes(2));
    assertTrue(interrupted());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theVolumeOfAPodThatStaysIsNotAwaited(boolean stillInUse) {
    fleet.pods().add(aPod("logs").on("n1").daemonSet().claiming("logs"));
    runUntilTheReboot();
    volumes(DISK, stillInUse ? DISK : List.of()).wait(Duration.ofSeconds(15));
    assertEquals(stillInUse, interrupted());
  }

  @Test
  void aFinishedPodsClaimDoesNotExplainAnAttachedVolume() {
    fleet.pods().add(aPod("done").finished().claiming("data"));
    runUntilTheReboot();
    fleet.wait(Duration.ofMinutes(1));
    assertFalse(interrupted());
  }
}
