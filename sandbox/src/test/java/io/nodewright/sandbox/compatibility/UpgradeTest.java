package io.nodewright.sandbox.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.Keys;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.Edits;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.binaries.KubernetesVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// This build takes over a rollout from the previous release in the middle of a drain: node-0 is
/// complete, node-1 is cordoned, and node-2 has not started.
@Tag("sandbox")
class UpgradeTest {
  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;
  private final RebootRollout rollout;

  UpgradeTest() throws IOException {
    // The previous release's CRD installs only on 1.34.
    sandbox =
        Sandbox.start(
            SandboxOptions.in(folder.path())
                .withKubernetes(KubernetesVersion.V1_34)
                .withNodes(3)
                .withAudit());
    rollout = new RebootRollout(sandbox);
  }

  @AfterEach
  void close() {
    sandbox.close();
    folder.close();
  }

  @Test
  @Tag("slow")
  void fromTheRunningRelease() throws Exception {
    PreviousRelease previous = PreviousRelease.provide();
    ChartRelease installed =
        ChartRelease.install(
            sandbox,
            previous.root().resolve("chart"),
            List.of("controllerManager.manager.agent.repository=nodewright.local/previous-agent"));
    sandbox.images().addAgent(installed.agentImage(), previous.classPath("agent"));
    try (OperatorProcess _ = installed.startOperator(previous.classPath("operator"))) {
      rollout.start();
      rollout.awaitBlockedDrain(0);
    }
    if (PreviousRelease.RECORDING) {
      StoredState.record(sandbox);
    }

    assertTakesOver(ChartRelease.install(sandbox, List.of()));
  }

  @Test
  void fromRecordedState() throws Exception {
    ChartRelease release = ChartRelease.install(sandbox, List.of());
    StoredState.load(sandbox);

    assertTakesOver(release);
  }

  private void assertTakesOver(ChartRelease release) throws IOException, GeneralSecurityException {
    X509Certificate stored = webhookCertificate();
    long refused = rollout.refusedEvictions();
    try (OperatorProcess operator = release.startOperator()) {
      rollout.awaitBlockedDrain(refused);
      rollout.finish();

      assertHonorsHostRecords();
      assertKeptOrRenewed(stored);
      operator.kill();
    }
  }

  /// Without its node state, node-0 starts over. The previous agent's records must then stop the
  /// apply step from running again; its check always runs.
  private void assertHonorsHostRecords() {
    int before = rollout.journal("node-0").size();
    Edits.edit(
        sandbox.client().nodes().withName("node-0"),
        node ->
            node.toBuilder()
                .editMetadata()
                .removeFromAnnotations(Keys.nodeState(RebootRollout.NAME))
                .endMetadata()
                .build());
    rollout.await("node-0 starts over", () -> rollout.journal("node-0").size() > before);
    assertEquals("base apply-check", rollout.journal("node-0").get(before));
  }

  /// The recorded certificate ages, so it may be due for renewal when this test runs.
  private void assertKeptOrRenewed(X509Certificate stored) throws GeneralSecurityException {
    Duration age = Duration.between(stored.getNotBefore().toInstant(), Instant.now());
    if (age.isPositive() && age.toDays() < 180) {
      assertEquals(stored, webhookCertificate());
    }
    webhookCertificate().checkValidity();
  }

  private X509Certificate webhookCertificate() throws GeneralSecurityException {
    String pem =
        sandbox
            .client()
            .secrets()
            .inNamespace(OperatorProcess.NAMESPACE)
            .withName("webhook-cert")
            .require()
            .getData()
            .get("tls.crt");
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(Base64.getDecoder().decode(pem)));
  }
}
