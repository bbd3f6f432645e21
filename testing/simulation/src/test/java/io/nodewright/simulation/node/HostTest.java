package io.nodewright.simulation.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.node.Host.InstalledFiles;
import io.nodewright.simulation.node.Host.PackageInstallKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the files that steps leave on a host, and when they take effect. Each test starts with
/// 1.0.0 installed.
class HostTest {

  private static final PackageInstallKey AIDE = new PackageInstallKey("alpha", "aide");
  private static final Interrupt.Of REBOOT = new Interrupt.Of(Interrupt.Type.REBOOT, List.of());
  private static final Interrupt.Of RESTART =
      new Interrupt.Of(Interrupt.Type.SERVICE, List.of("unit"));

  private final Host host = new Host();

  @BeforeEach
  void installed() {
    complete(
        "1.0.0",
        "first",
        PackageStep.INSTALL_PAYLOAD,
        PackageStep.INSTALL_LINKS,
        PackageStep.CONFIGURE);
    host.checked(run("1.0.0", "first"));
  }

  @Test
  void aStepThatDoesNotFinishLeavesNeitherVersion() {
    host.stepStarted(PackageStep.UPGRADE_PAYLOAD, run("2.0.0", "first"));

    assertNotEquals("1.0.0", host.installed(AIDE).version());
    assertNotEquals("2.0.0", host.installed(AIDE).version());
  }

  @Test
  void aSkippedStepLeavesTheOtherVersionsFiles() {
    complete("2.0.0", "first", PackageStep.UPGRADE_PAYLOAD, PackageStep.UPGRADE_LINKS);
    complete("1.0.0", "first", PackageStep.INSTALL_LINKS);

    assertEquals("payload \"2.0.0\", links \"1.0.0\"", host.installed(AIDE).version());
  }

  @Test
  void theUninstallOfAnUnfinishedUpgradeDoesNotRemoveTheInstalledVersion() {
    host.stepStarted(PackageStep.UPGRADE_PAYLOAD, run("2.0.0", "first"));

    complete("2.0.0", "first", PackageStep.REMOVE_LINKS, PackageStep.REMOVE_PAYLOAD);
    assertEquals("1.0.0", host.installed(AIDE).configured());

    complete("1.0.0", "first", PackageStep.REMOVE_LINKS, PackageStep.REMOVE_PAYLOAD);
    assertEquals(InstalledFiles.NOTHING, host.installed(AIDE));
  }

  @Test
  void theFirstConfigIsInEffectAtOnceButTheVersionIsNot() {
    assertEquals("first", configIn(REBOOT));
    assertEquals("", host.inEffect(AIDE, REBOOT).getFirst().version());
  }

  @Test
  void anEditTakesEffectOnlyForWhatRestarts() {
    complete("1.0.0", "second", PackageStep.CONFIGURE);
    host.restarted("other");
    assertEquals("first", configIn(RESTART));

    host.restarted("unit");
    assertEquals("second", configIn(RESTART));
    assertEquals("first", configIn(REBOOT));
  }

  @Test
  void aBootRestartsEveryService() {
    host.restarted("unit");
    complete("1.0.0", "second", PackageStep.CONFIGURE);

    host.booted("boot-2");

    assertEquals("second", configIn(RESTART));
    assertEquals("second", configIn(REBOOT));
  }

  private String configIn(Interrupt.Of interrupt) {
    return host.inEffect(AIDE, interrupt).getFirst().config().getOrDefault("a.conf", "");
  }

  private void complete(String version, String text, PackageStep... scripts) {
    for (PackageStep script : scripts) {
      host.stepStarted(script, run(version, text));
      host.stepFinished(script, run(version, text));
    }
  }

  private static Host.StageRun run(String version, String text) {
    return new Host.StageRun(
        Instant.EPOCH,
        "alpha",
        "uid",
        1,
        new PackageRef("aide", version),
        Stage.CONFIG,
        new TreeMap<>(Map.of("a.conf", text)),
        "pod",
        "job");
  }
}
