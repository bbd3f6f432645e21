package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.V1AdmissionRegistrationAPIGroupDSL;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Commands that write while the API server cannot reach the operator's webhooks.
@Tag("sandbox")
@ExtendWith(PlanCluster.SharedResolver.class)
record WebhookOutageTest(PlanCluster cluster) {
  private static final String BROKEN = "unreachable";
  private static final String RETRYING = "Warning: the operator's webhook is unreachable; retrying";

  @AfterEach
  void cleanUp() {
    endOutage();
    cluster.deleteNodeWrights();
  }

  @Test
  void undoAndPauseOutlastAShortOutage() {
    cluster.rollOut("outage-undo", manifest("outage-undo", "1", "1.0.0"));
    cluster.rollOut("outage-undo", manifest("outage-undo", "1", "2.0.0"));
    cluster.sandbox.apply(manifest("outage-pause", "none", "1.0.0"));
    startOutage();

    try (BackgroundCommand undo = start("rollout undo outage-undo");
        BackgroundCommand pause = start("pause outage-pause")) {
      undo.awaitText(RETRYING);
      pause.awaitText(RETRYING);
      endOutage();
      for (CommandResult result : List.of(undo.awaitExit(), pause.awaitExit())) {
        assertEquals(0, result.code(), result::toString);
      }
    }

    assertTrue(annotations("outage-undo").containsKey(Keys.ROLLBACK_TO));
    assertEquals("true", annotations("outage-pause").get(Keys.PAUSE));
  }

  @Test
  void aLongOutageFailsWithAdviceAndTheCause() {
    cluster.sandbox.apply(manifest("outage-long", "none", "1.0.0"));
    startOutage();

    CommandResult result = cluster.run("pause", "outage-long", "--yes", "--request-timeout=5s");

    assertEquals(1, result.code());
    assertLinesMatch(
        List.of(
            ">> other warnings >>",
            RETRYING,
            "Error: .*check that an operator pod is ready.*service \"missing\" not found"),
        result.err().lines().toList());
  }

  /// Three attempts in a row would outlast the request timeout, as with the defaults.
  @Test
  void aWebhookThatHangsIsNotBlamedOnTheApiServer() throws IOException {
    cluster.sandbox.apply(manifest("outage-hang", "none", "1.0.0"));
    try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      String url = "https://127.0.0.1:" + silent.getLocalPort();
      startOutage(new WebhookClientConfigBuilder().withUrl(url).build());

      CommandResult result = cluster.run("pause", "outage-hang", "--yes", "--request-timeout=9s");

      assertEquals(1, result.code());
      assertLinesMatch(
          List.of(
              ">> other warnings >>", RETRYING, "Error: .*an operator pod is ready.*" + url + ".*"),
          result.err().lines().toList());
    }
  }

  private static String manifest(String name, String nodes, String version) {
    return PlanCluster.nodeWright(
        name,
        nodes,
        "packages: {tool: {version: %s, image: example/tool, uninstall: {enabled: true}}}"
            .formatted(version));
  }

  private BackgroundCommand start(String command) {
    return new BackgroundCommand(
        Map.of("KUBECONFIG", cluster.sandbox.kubeconfig().toString()),
        command + " --yes --request-timeout=0");
  }

  private Map<String, String> annotations(String name) {
    NodeWright stored = cluster.client().resources(NodeWright.class).withName(name).require();
    return stored.getMetadata().getAnnotations();
  }

  private void startOutage() {
    startOutage(
        new WebhookClientConfigBuilder().withNewService("missing", "default", "/", 443).build());
  }

  /// Adds a copy of the chart's webhooks with another endpoint.
  private void startOutage(WebhookClientConfig endpoint) {
    var copy =
        new ValidatingWebhookConfigurationBuilder()
            .withNewMetadata()
            .withName(BROKEN)
            .endMetadata();
    admission().validatingWebhookConfigurations().list().getItems().stream()
        .flatMap(each -> each.getWebhooks().stream())
        .map(
            webhook ->
                new ValidatingWebhookBuilder(webhook)
                    .withClientConfig(endpoint)
                    .withTimeoutSeconds(3)
                    .build())
        .forEach(copy::addToWebhooks);
    cluster.client().resource(copy.build()).create();
    Await.until("writes fail", PlanCluster.TIMEOUT, () -> !admits());
  }

  private void endOutage() {
    admission().validatingWebhookConfigurations().withName(BROKEN).delete();
    Await.until("writes succeed", PlanCluster.TIMEOUT, this::admits);
  }

  private boolean admits() {
    try {
      cluster
          .client()
          .newClient(new RequestConfigBuilder().withRequestRetryBackoffLimit(0).build())
          .adapt(KubernetesClient.class)
          .resource(manifest("probe", "none", "1.0.0"))
          .dryRun()
          .create();
      return true;
    } catch (KubernetesClientException e) {
      return false;
    }
  }

  private V1AdmissionRegistrationAPIGroupDSL admission() {
    return cluster.client().admissionRegistration().v1();
  }
}
