package io.nodewright.systemtest.admission;

import static io.nodewright.systemtest.admission.AdmissionCluster.NAMESPACE;
import static io.nodewright.systemtest.admission.AdmissionCluster.SERVICE;
import static io.nodewright.systemtest.admission.AdmissionCluster.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.nodewright.sandbox.OperatorProcess;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the webhooks as served by a real operator process.
@Tag("sandbox")
class OperatorWebhooksTest {

  private static final String INVALID =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: wrong}
      spec: {deploymentPolicy: nope}
      """;

  private final AdmissionCluster cluster = new AdmissionCluster();

  OperatorWebhooksTest() throws IOException {}

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("a standby replica creates its certificate and serves admission without the lease")
  void withoutTheLease() throws Exception {
    cluster
        .client()
        .resource(
            new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName("3c22c1ae.nvidia.com")
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity("another")
                .withLeaseDurationSeconds(3600)
                .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                .endSpec()
                .build())
        .create();
    cluster.install("nodewright", SERVICE);
    int port = AdmissionCluster.freePort();
    try (OperatorProcess operator =
        OperatorProcess.start(
            cluster.sandbox(),
            "nodewright.local/agent:0.21.0",
            Map.of("ENABLE_WEBHOOKS", "true", "WEBHOOK_PORT", "127.0.0.1:" + port))) {
      until("the operator is ready", operator::ready);
      cluster.balancer().add(port);
      RawRequests requests = new RawRequests(cluster.client());
      until("it is called", () -> requests.tryCreate("nodewrights", INVALID).code() == 403);
      RawRequests.Response answer = requests.tryCreate("nodewrights", INVALID);
      assertEquals(
          "admission webhook \"validate-nodewright.nvidia.com\" denied the request: validating"
              + " NodeWright \"wrong\": deploymentPolicy \"nope\" not found (spec.deploymentPolicy)",
          answer.message());
      assertTrue(operator.alive());
    }
  }
}
