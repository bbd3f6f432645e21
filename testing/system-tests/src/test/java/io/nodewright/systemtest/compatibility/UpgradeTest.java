package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.ConflictRetryingEdits;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.binaries.KubernetesVersion;
import io.nodewright.systemtest.rollout.RolloutDisruptionRecorder;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that this build can take over each earlier release's rollout in the middle of a drain.
@Tag("sandbox")
@ParameterizedClass(name = "{0}")
@EnumSource(Release.class)
class UpgradeTest {
  private final TestFolder folder = new TestFolder();
  private final Release release;
  private final Sandbox sandbox;
  private final BlockedRollout rollout;

  UpgradeTest(Release release) throws IOException {
    this.release = release;
    rollout =
        switch (release) {
          case FIRST -> new RebootRollout(startSandbox(3));
          case SECOND, THIRD, FOURTH ->
              new ConfigEditRollout(startSandbox(ConfigEditRollout.NODES.size()));
        };
    sandbox = rollout.sandbox;
  }

  @AfterEach
  void close() {
    sandbox.close();
    folder.close();
  }

  @Test
  @Tag("slow")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void fromTheRunningRelease() throws Exception {
    ReleaseBuild previous = ReleaseBuild.provide(release);
    ChartRelease installed =
        ChartRelease.install(
            sandbox,
            previous.root().resolve("chart"),
            List.of("controllerManager.manager.agent.repository=nodewright.local/previous-agent"));
    previous.addAgent(sandbox, installed.agentImage());
    try (OperatorProcess _ = installed.startOperator(previous.classPath("operator"))) {
      rollout.start();
      rollout.awaitBlocked(Instant.EPOCH);
    }
    if (release.recording()) {
      StoredState.record(sandbox, release.fixtures());
    }

    assertTakesOver(ChartRelease.install(sandbox, List.of()));
  }

  @Test
  void fromRecordedState() throws Exception {
    ChartRelease chart = ChartRelease.install(sandbox, List.of());
    StoredState.load(sandbox, release.fixtures());

    assertTakesOver(chart);
  }

  private Sandbox startSandbox(int nodes) throws IOException {
    // The first release's CRD installs only on Kubernetes 1.34.
    return Sandbox.start(
        SandboxOptions.in(folder.path())
            .withKubernetes(KubernetesVersion.V1_34)
            .withNodes(nodes)
            .withAudit());
  }

  private void assertTakesOver(ChartRelease chart) throws IOException {
    String stored = webhookCertificate();
    Instant upgraded = Instant.now();
    try (RolloutDisruptionRecorder watch =
            new RolloutDisruptionRecorder(sandbox.client(), "training");
        OperatorProcess operator = chart.startOperator()) {
      rollout.awaitBlocked(upgraded);
      rollout.finish();

      assertEquals(rollout.maxUnavailable(), watch.maxCordoned(), "nodes cordoned at once");
      assertHonorsHostRecords();
      // Webhook calls have succeeded, so if the Secret is unchanged, its certificate is in use.
      assertEquals(stored, webhookCertificate(), "the stored certificate is adopted");
      operator.kill();
    }
  }

  /// Removes node-0's state annotation, so that the node starts over. The new agent must see from
  /// the old agent's files on the host that `apply` is done, and run only `apply-check`.
  private void assertHonorsHostRecords() {
    int before = rollout.journal("node-0").size();
    ConflictRetryingEdits.edit(
        sandbox.client().nodes().withName("node-0"),
        node ->
            node.toBuilder()
                .editMetadata()
                .removeFromAnnotations(Keys.nodeState(BlockedRollout.NAME))
                .endMetadata()
                .build());
    rollout.await("node-0 starts over", () -> rollout.journal("node-0").size() > before);
    String first = rollout.journal("node-0").get(before);
    assertTrue(first.startsWith("base apply-check"), first);
  }

  private String webhookCertificate() {
    return sandbox
        .client()
        .secrets()
        .inNamespace(OperatorProcess.NAMESPACE)
        .withName("webhook-cert")
        .require()
        .getData()
        .getOrDefault("tls.crt", "");
  }
}
