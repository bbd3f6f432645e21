package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.systemtest.rollout.RolloutDisruptionRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// An upgrade during a pending approval or a rollback must rerun nothing, and start no further
/// node. The first two releases have neither, and 82773312 keeps no attempt log.
@ParameterizedClass(name = "{0}")
@EnumSource(value = Release.class, from = "THIRD")
@Tag("slow")
@Tag("sandbox")
class HaltedRolloutsUpgradeTest {

  private final Release release;
  private final Path fixtures;
  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox =
      Sandbox.start(SandboxOptions.in(folder.path()).withNodes(4).withAudit());
  private final BlockedRollout rollouts = new HaltedRollouts(sandbox);

  HaltedRolloutsUpgradeTest(Release release) throws IOException {
    this.release = release;
    fixtures = release.fixtures().resolve("halted");
  }

  @AfterEach
  void close() {
    sandbox.close();
    folder.close();
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void fromTheRunningRelease() throws Exception {
    ReleaseBuild previous = ReleaseBuild.provide(release);
    ChartRelease installed =
        ChartRelease.install(
            sandbox,
            previous.root().resolve("chart"),
            List.of(
                "controllerManager.manager.agent.repository=nodewright.local/previous-agent",
                "controllerManager.manager.env.jobBackoffLimit=0"));
    previous.addAgent(sandbox, installed.agentImage());
    try (OperatorProcess _ = installed.startOperator(previous.classPath("operator"))) {
      rollouts.start();
      rollouts.awaitBlocked(Instant.EPOCH);
    }
    if (release.recording()) {
      StoredState.record(sandbox, fixtures);
    }

    assertTakesOver(ChartRelease.install(sandbox, List.of()));
  }

  @Test
  void fromRecordedState() throws Exception {
    ChartRelease chart = ChartRelease.install(sandbox, List.of());
    StoredState.load(sandbox, fixtures);

    assertTakesOver(chart);
  }

  private void assertTakesOver(ChartRelease chart) throws IOException {
    Instant upgraded = Instant.now();
    try (RolloutDisruptionRecorder watch =
            new RolloutDisruptionRecorder(sandbox.client(), "storage");
        OperatorProcess _ = chart.startOperator()) {
      rollouts.awaitBlocked(upgraded);
      rollouts.finish();
      assertEquals(rollouts.maxUnavailable(), watch.maxCordoned(), "nodes cordoned at once");
    }
  }
}
