package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Installs, upgrades, rolls back and uninstalls a release with Helm, running its hooks.
@Tag("sandbox")
class HooksTest {

  private static final String NAMESPACE = "nodewright";
  private static final String NAME = "nodewright-controller-manager";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final String RESOURCES =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: DeploymentPolicy
      metadata: {name: steady}
      spec: {default: {budget: {count: 1}, strategy: {fixed: {}}}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: base}
      spec:
        deploymentPolicy: steady
        packages:
          pkg: {version: 1.0.0, image: nodewright.local/pkg}
      """;

  private final TestFolder folder = new TestFolder();
  private final Helm helm;
  private final Sandbox sandbox;
  private final HookRunner hooks;
  private final String webhooks = OperatorProcess.freeAddress();
  private OperatorProcess operator;

  HooksTest() throws IOException {
    helm = new Helm(folder.resolve("helm"));
    sandbox = Sandbox.start(SandboxOptions.in(folder.path()).withHollowNodes(1).withAudit());
    sandbox.createNamespace(NAMESPACE);
    Path kubectl = KubeBinaries.of(System.getenv()).provide(KubeProgram.ALL);
    hooks = new HookRunner(sandbox, NAMESPACE, kubectl, folder.resolve("hooks"));
    helm("install", Helm.CHART.toString());
    operator = startOperator();
  }

  @BeforeEach
  void rollOut() {
    until("the operator is ready", operator::ready);
    sandbox.apply(RESOURCES);
    until("the rollout is complete", () -> status().equals("complete"));
  }

  @AfterEach
  void close() {
    operator.close();
    hooks.close();
    sandbox.close();
    folder.close();
  }

  @Test
  void upgradesAndUninstalls() throws IOException {
    turningTheLegacyApiOffFailsWhileASkyhookExists();
    sameSelector();
    hooks.makeAvailable(NAMESPACE, NAME);
    uninstall();
  }

  @Test
  @Tag("slow")
  void replacesOlderDeploymentsAndRollsBack() throws IOException {
    otherSelector();
    olderThanTheServiceName();
    rollback();
  }

  /// Both uninstalls have the short deadline, because Helm cannot upgrade a release between them.
  @Test
  @Tag("slow")
  void anUninstallThatTimedOutCanBeRepeated() throws IOException {
    deadline();
    assertNotEquals(0, run("upgrade", Helm.CHART.toString()).status());
    uninstall();
  }

  /// An upgrade keeps a Deployment whose selector is unchanged.
  private void sameSelector() throws IOException {
    String before = deployment().getMetadata().getUid();
    helm("upgrade", Helm.CHART.toString());
    assertEquals(before, deployment().getMetadata().getUid(), this::selectorHook);
  }

  /// An upgrade replaces a Deployment that has a different selector.
  private void otherSelector() throws IOException {
    String before =
        replaced(
            deployment().toBuilder()
                .editSpec()
                .editSelector()
                .addToMatchLabels("older", "yes")
                .endSelector()
                .editTemplate()
                .editMetadata()
                .addToLabels("older", "yes")
                .endMetadata()
                .endTemplate()
                .endSpec()
                .build());
    helm("upgrade", Helm.CHART.toString());
    assertNotEquals(before, deployment().getMetadata().getUid(), this::selectorHook);
    assertEquals(3, deployment().getSpec().getSelector().getMatchLabels().size());
  }

  /// An upgrade replaces a Deployment that lacks WEBHOOK_SERVICE_NAME.
  private void olderThanTheServiceName() throws IOException {
    Deployment older = deployment();
    older
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .getFirst()
        .getEnv()
        .removeIf(each -> each.getName().equals("WEBHOOK_SERVICE_NAME"));
    String before = replaced(older);
    helm("upgrade", Helm.CHART.toString());
    assertNotEquals(before, deployment().getMetadata().getUid(), this::selectorHook);
  }

  /// A rollback across a rename of the Service ends ready, with all resources intact.
  private void rollback() throws IOException {
    String uid = nodeWright().getMetadata().getUid();
    String revision = revision();
    helm("upgrade", Helm.CHART.toString(), "--set=webhook.serviceName=renamed");
    restartOperator();
    assertEquals("renamed", ChartInstallation.environment(rendered()).get("WEBHOOK_SERVICE_NAME"));

    helm("rollback", revision);
    restartOperator();

    assertEquals(
        "nodewright-webhook-service",
        ChartInstallation.environment(rendered()).get("WEBHOOK_SERVICE_NAME"));
    assertEquals(uid, nodeWright().getMetadata().getUid());
    assertEquals("complete", status());
    // The webhooks work again, so an edit is accepted.
    sandbox.apply(RESOURCES.replace("name: base}", "name: base, labels: {rolled: back}}"));
  }

  private void turningTheLegacyApiOffFailsWhileASkyhookExists() throws IOException {
    sandbox.apply(
        """
        apiVersion: skyhook.nvidia.com/v1alpha1
        kind: Skyhook
        metadata: {name: leftover}
        spec: {nodeSelectors: {matchLabels: {pool: none}}}
        """);

    Helm.Result result = run("upgrade", Helm.CHART.toString(), "--set=legacy.enabled=false");

    assertNotEquals(0, result.status(), result.out());
    String log = hooks.output("nodewright-legacy-guard");
    assertTrue(log.contains("skyhook.skyhook.nvidia.com/leftover"), log);
  }

  /// A cleanup timeout fails the uninstall and names the resource and its finalizer.
  private void deadline() throws IOException {
    helm("upgrade", Helm.CHART.toString(), "--set=cleanup.jobTimeoutSeconds=60");
    hooks.makeAvailable(NAMESPACE, NAME);
    sandbox
        .client()
        .resources(NodeWright.class)
        .withName("base")
        .edit(
            stored -> {
              stored.getMetadata().getFinalizers().add("example.com/held");
              return stored;
            });
    Helm.Result result = run("uninstall");

    assertNotEquals(0, result.status(), result.out());
    String output = hooks.output("nodewright-skyhook-cleanup");
    assertTrue(output.contains("Timed out waiting for nodewrights"), output);
    assertTrue(output.contains("base") && output.contains("example.com/held"), output);
  }

  /// An uninstall deletes NodeWrights, then policies, using the hooks' ServiceAccounts.
  private void uninstall() throws IOException {
    sandbox
        .client()
        .resources(NodeWright.class)
        .withName("base")
        .edit(
            stored -> {
              stored.getMetadata().getFinalizers().remove("example.com/held");
              return stored;
            });
    Helm.Result result = run("uninstall");

    String output = hooks.output("nodewright-skyhook-cleanup");
    assertEquals(0, result.status(), result.err() + output);
    int nodeWrights = output.indexOf("nodewrights.nodewright.nvidia.com: all gone");
    int policies = output.indexOf("deploymentpolicies.nodewright.nvidia.com: all gone");
    assertTrue(nodeWrights >= 0 && policies > nodeWrights, output);
    assertTrue(
        output.indexOf("maintenancepolicies.nodewright.nvidia.com: all gone") > nodeWrights,
        output);
    for (String account : List.of("skyhook-cleanup", "webhook-cleanup", "selector-migration")) {
      AuditLog audit =
          AuditLog.of(sandbox, ServiceAccountKubeconfig.user(NAMESPACE, "nodewright-" + account));
      assertTrue(audit.count() > 0, account);
      assertEquals(List.of(), audit.forbidden(), account);
    }
    assertLeftBehind();
  }

  private void assertLeftBehind() {
    for (String kind : List.of("nodewrights", "deploymentpolicies", "maintenancepolicies")) {
      assertNotNull(
          sandbox
              .client()
              .apiextensions()
              .v1()
              .customResourceDefinitions()
              .withName(kind + ".nodewright.nvidia.com")
              .get(),
          kind);
    }
    assertNotNull(sandbox.client().namespaces().withName(NAMESPACE).get());
    Node node = sandbox.client().nodes().withName("hollow-0").get();
    assertNotNull(node.getMetadata().getAnnotations().get(Keys.nodeState("base")));
    assertEquals(
        List.of(),
        sandbox
            .client()
            .admissionRegistration()
            .v1()
            .validatingWebhookConfigurations()
            .withLabel(Keys.WEBHOOK_CONFIG)
            .list()
            .getItems());
    assertEquals(
        null, sandbox.client().secrets().inNamespace(NAMESPACE).withName("webhook-cert").get());
    assertEquals(
        null, sandbox.client().apps().deployments().inNamespace(NAMESPACE).withName(NAME).get());
  }

  /// Deletes the Deployment, creates `wanted` instead, and returns its UID.
  private String replaced(Deployment wanted) {
    var deployments = sandbox.client().apps().deployments().inNamespace(NAMESPACE);
    deployments.withName(NAME).delete();
    until("it is gone", () -> deployments.withName(NAME).get() == null);
    wanted.getMetadata().setResourceVersion(null);
    wanted.getMetadata().setUid(null);
    return deployments.resource(wanted).create().getMetadata().getUid();
  }

  private Deployment deployment() {
    return sandbox.client().apps().deployments().inNamespace(NAMESPACE).withName(NAME).get();
  }

  private NodeWright nodeWright() {
    return sandbox.client().resources(NodeWright.class).withName("base").get();
  }

  private String status() {
    NodeWright stored = nodeWright();
    return stored == null || stored.getStatus() == null
        ? ""
        : String.valueOf(stored.getStatus().status());
  }

  private String selectorHook() {
    try {
      return hooks.output("nodewright-selector-migration");
    } catch (IOException e) {
      return e.toString();
    }
  }

  private String revision() throws IOException {
    Helm.Result result = run("history", "-o", "json");
    JsonNode all = Helm.tree(result.out());
    return all.get(all.size() - 1).path("revision").asString();
  }

  /// The live Deployment, in the same form as rendered chart objects.
  private List<JsonNode> rendered() {
    return List.of(Helm.tree(sandbox.client().getKubernetesSerialization().asYaml(deployment())));
  }

  /// Runs a Helm command that must succeed, then points the webhook Service to localhost.
  private void helm(String command, String... arguments) throws IOException {
    Helm.Result result = run(command, arguments);
    assertEquals(0, result.status(), () -> result.out() + result.err() + selectorHook());
    String service =
        ChartInstallation.environment(rendered()).getOrDefault("WEBHOOK_SERVICE_NAME", "");
    var services = sandbox.client().services().inNamespace(NAMESPACE);
    services.withName(service).delete();
    until("the Service is gone", () -> services.withName(service).get() == null);
    sandbox.apply(ChartInstallation.alias(NAMESPACE, service));
  }

  private Helm.Result run(String command, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(command, "nodewright"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--namespace", NAMESPACE, "--kubeconfig", sandbox.kubeconfig().toString()));
    if (command.equals("install") || command.equals("upgrade")) {
      all.add("--set=webhookService.ports[0].port=" + webhooks.replaceAll(".*:", ""));
    }
    return helm.run(all.toArray(String[]::new));
  }

  private void restartOperator() throws IOException {
    operator.close();
    operator = startOperator();
    until("the operator is ready again", operator::ready);
  }

  /// Starts an operator process with the environment and ServiceAccount of the live Deployment.
  private OperatorProcess startOperator() throws IOException {
    Map<String, String> environment = new TreeMap<>(ChartInstallation.environment(rendered()));
    environment.put("AGENT_IMAGE", ChartInstallation.AGENT);
    environment.put("METRICS_PORT", "0");
    environment.put("PROBE_PORT", OperatorProcess.freeAddress());
    environment.put("WEBHOOK_PORT", webhooks);
    environment.put(
        "KUBECONFIG", ServiceAccountKubeconfig.write(sandbox, NAMESPACE, NAME).toString());
    return OperatorProcess.replica(sandbox, "operator", ChartInstallation.AGENT, environment);
  }

  private static void until(String what, BooleanSupplier holds) {
    Await.until(what, TIMEOUT, holds);
  }
}
