package io.nodewright.systemtest.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.systemtest.rollout.LocalAlertmanager;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/// The parts of the operator beside the reconciler, behind a faulty network, while their objects
/// are deleted and created again. The tests share a cluster, and each has its own node.
@Tag("slow")
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class FaultyNetworkPartsTest {
  private static final String NAMESPACE = OperatorProcess.NAMESPACE;
  private static final String EMPTY_CERTIFICATE =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: webhook-cert, namespace: nodewright}
      type: kubernetes.io/tls
      data: {tls.crt: "", tls.key: ""}
      """;

  private final TestFolder folder = new TestFolder();
  private final LocalAlertmanager alertmanager = new LocalAlertmanager(folder.path());
  private final NotificationReceiver receiver = new NotificationReceiver();
  private final ProxiedCluster cluster =
      new ProxiedCluster(
          5,
          "controllerManager.manager.env.alertmanagerUrl=" + alertmanager.url(),
          "notifications[0].secret=bus",
          "notifications[0].format=cloudevents");

  FaultyNetworkPartsTest() throws IOException, GeneralSecurityException {
    cluster.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: bus, namespace: %s}
        stringData: {url: "%s"}
        """
            .formatted(NAMESPACE, receiver.url()));
  }

  @AfterAll
  void close() throws IOException {
    try (folder;
        alertmanager;
        receiver) {
      cluster.close();
    }
  }

  @Test
  void aDeletedOrReplacedCertificateIsIssuedAgainAndServed() {
    WebhookCertificate certificate = new WebhookCertificate(cluster.client());
    String deleted = certificate.stored();
    certificate.secret().delete();
    awaitNew(certificate, deleted);

    String replaced = certificate.stored();
    try (var _ = cluster.proxy().holdWatches("secrets")) {
      certificate.secret().delete();
      // Forced, because the operator's periodic reconcile may create the Secret first.
      cluster.client().resource(EMPTY_CERTIFICATE).forceConflicts().serverSideApply();
    }
    awaitNew(certificate, replaced);
  }

  @Test
  void eachCompletionIsNotifiedAcrossARecreatedNodeWrightAndADeletedOutbox() {
    Resource<ConfigMap> outbox =
        cluster.client().configMaps().inNamespace(NAMESPACE).withName("nodewright-notifications");
    cluster.until("notifications are enabled", () -> outbox.get() != null);
    OneNodeRollout rollout = new OneNodeRollout(cluster, "notified", "hollow-0");
    rollout.install();
    awaitCompletions(1);

    rollout.recreate();
    awaitCompletions(2);

    outbox.delete();
    rollout.edit();
    awaitCompletions(3);
    cluster.until("the outbox exists again", () -> outbox.get() != null);
  }

  @Test
  void aWorkingNodeGetsTheSilenceOfARecreatedPolicy() {
    String silence = "silence: {matchers: [{name: round, value: '%d'}]}";
    createPolicy("silenced", "hollow-1", silence.formatted(0));
    cluster.apply(
        nodeWright(
            "silenced", "hollow-1", ProxiedCluster.ENDLESS_IMAGE, "interrupt: {type: reboot}"));
    for (int round = 0; round < 3; round++) {
      if (round > 0) {
        recreatePolicy("silenced", "hollow-1", silence.formatted(round));
      }
      Map<String, String> alert = Map.of("node", "hollow-1", "round", Integer.toString(round));
      cluster.until(alert + " is muted", () -> alertmanager.mutes(alert));
    }
  }

  @Test
  void aNodeIsJudgedByTheCheckOfARecreatedPolicy() {
    String check = "healthChecks: [{name: gate, node: \"'gate-%d' in node.metadata.labels\"}]";
    createPolicy("checked", "hollow-2", check.formatted(0));
    OneNodeRollout rollout = new OneNodeRollout(cluster, "checked", "hollow-2");
    rollout.create();
    for (int round = 0; round < 3; round++) {
      if (round > 0) {
        recreatePolicy("checked", "hollow-2", check.formatted(round));
      }
      String expression = "'gate-" + round + "'";
      cluster.until(
          "the node is reported to fail " + expression,
          () -> String.valueOf(policy("checked").require().getStatus()).contains(expression));
    }

    cluster
        .client()
        .nodes()
        .withName("hollow-2")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"labels\":{\"gate-2\":\"\"}}}");
    rollout.awaitComplete("the last policy's check has passed");
  }

  @Test
  void metricsFollowARecreatedNodeWrightAndEndWithIt() throws GeneralSecurityException {
    Resource<NodeWright> measured =
        cluster.client().resources(NodeWright.class).withName("measured");
    String complete =
        "nodewright_node_status_count{nodewright_name=\"measured\",status=\"complete\"} ";
    cluster.apply(nodeWright("measured", "hollow-3", "nodewright.local/motd", ""));
    cluster.untilMetrics("one node is complete", lines -> lines.contains(complete + "1.0"));

    cluster.delete(measured);
    cluster.apply(nodeWright("measured", "hollow-3, hollow-4", "nodewright.local/motd", ""));
    cluster.untilMetrics("two nodes are complete", lines -> lines.contains(complete + "2.0"));

    cluster.delete(measured);
    cluster.untilMetrics(
        "the NodeWright has no series",
        lines -> lines.stream().noneMatch(line -> line.contains("\"measured\"")));
  }

  private void awaitCompletions(int count) {
    cluster.until(count + " completions arrive", () -> receiver.completions("notified") >= count);
    assertEquals(count, receiver.completions("notified"));
  }

  private void awaitNew(WebhookCertificate certificate, String old) {
    cluster.until(
        "a new certificate is served, and the API server accepts it",
        () -> {
          String issued = certificate.stored();
          return !issued.equals(old) && certificate.served(issued) && admitted();
        });
  }

  private boolean admitted() {
    try {
      String probe = nodeWright("probe", "none", "nodewright.local/motd", "");
      return cluster.client().resource(probe).dryRun().create() != null;
    } catch (KubernetesClientException _) {
      return false;
    }
  }

  /// The operator learns of the deletion and the creation together.
  private void recreatePolicy(String name, String node, String field) {
    try (var _ = cluster.proxy().holdWatches("maintenancepolicies")) {
      cluster.delete(policy(name));
      cluster.apply(policyManifest(name, node, field));
    }
  }

  private void createPolicy(String name, String node, String field) {
    cluster.apply(policyManifest(name, node, field));
    cluster.until("the policy has a status", () -> policy(name).require().getStatus() != null);
  }

  private Resource<MaintenancePolicy> policy(String name) {
    return cluster.client().resources(MaintenancePolicy.class).withName(name);
  }

  private static String policyManifest(String name, String node, String field) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: MaintenancePolicy
        metadata: {name: %s}
        spec:
          nodeSelector: {matchLabels: {kubernetes.io/hostname: %s}}
          %s
        """
        .formatted(name, node, field);
  }

  private static String nodeWright(String name, String nodes, String image, String packageField) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          nodeSelectors:
            matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]
          packages: {pkg: {version: 1.0.0, image: %s, %s}}
        """
        .formatted(name, nodes, image, packageField);
  }
}
