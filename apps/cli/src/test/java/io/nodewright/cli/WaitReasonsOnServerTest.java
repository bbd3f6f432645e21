package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.hollow.HollowStep;
import io.nodewright.sandbox.kubelet.ContainerRuntime.Reporting;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the condition, the event, the metric and `explain` report the same wait reason. Each
/// case has its own nodes.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WaitReasonsOnServerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String NAMESPACE = OperatorProcess.NAMESPACE;

  private final Set<String> ranPods = ConcurrentHashMap.newKeySet();

  @AutoClose private KubernetesClient metrics;

  @AutoClose("kill")
  private OperatorProcess operator;

  @AutoClose private Sandbox sandbox;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    sandbox =
        TestSandboxes.startForOperator(
            SandboxOptions.in(folder)
                .withHollowNodes(8)
                .withHollow(this::step, Reporting.EVERY_CHANGE));
    // The chart would reject the stray pod that a test needs.
    ChartRelease release = ChartRelease.install(sandbox, List.of("packagePods.rejectCopies=false"));
    operator = release.startOperator();
    sandbox.apply(Files.readString(Path.of("src/test/resources/wait-reasons.yaml")));
    Config config = Config.empty();
    config.setMasterUrl("https://" + operator.metricsAddress() + "/");
    config.setTrustCerts(true);
    config.setDisableHostnameVerification(true);
    config.setOauthToken(
        sandbox
            .client()
            .serviceAccounts()
            .inNamespace(NAMESPACE)
            .withName("default")
            .tokenRequest()
            .getStatus()
            .getToken());
    metrics = new KubernetesClientBuilder().withConfig(config).build();

    var quota = sandbox.client().resourceQuotas().inNamespace(NAMESPACE).withName("cpu");
    awaitLine(() -> Stream.of(String.valueOf(quota.get().getStatus())), "used={requests.cpu");
  }

  private HollowStep step(Pod pod, Container container, int attempt) {
    String name = pod.getMetadata().getName();
    ranPods.add(name);
    boolean endless = name.equals("stray") || name.startsWith("queue");
    return new HollowStep(
        endless ? Duration.ofHours(1) : Duration.ZERO, name.startsWith("stopped") ? 4 : 0);
  }

  /// Takes two minutes, the time before the operator reports a Job that has no pod.
  @Test
  @Tag("slow")
  void aResourceQuotaRejectsThePod() {
    create(
        "quota",
        "hollow-0",
        "",
        "resources: {cpuRequest: '200', cpuLimit: '200', memoryRequest: 1Gi, memoryLimit: 1Gi}");
    assertReported("quota", "PodRejected", "exceeded quota: cpu");
  }

  @Test
  @Tag("slow")
  void theRolloutHasStopped() {
    create("stopped", "hollow-1, hollow-2", "deploymentPolicy: canary", "");
    assertReported("stopped", "RolloutStopped", "stopped after 1 consecutive failed batches");
    awaitLine(() -> condition("stopped", "Stalled"), "StageFailed", "exit code 4");
    awaitLine(() -> condition("stopped", "Stalled"), "deployment-policy reset stopped");
  }

  @Test
  @Tag("slow")
  void theNodeIsTooFull() {
    sandbox
        .faults()
        .refuse(
            "OutOfcpu", "requested: 500", pod -> "hollow-3".equals(pod.getSpec().getNodeName()));
    create("full", "hollow-3", "", "");
    assertReported("full", "PodRejected", "OutOfcpu: requested: 500");

    sandbox.faults().clear();
    awaitLine(() -> condition("full", "Ready"), "1/1 nodes complete");
    assertEquals(List.of(), condition("full", "NodesHeld").toList());
  }

  @Test
  void aLeftoverPodBlocksTheInterruptAndTheDeletion() {
    String cause = "Pod stray has the labels of a package pod but no Job";
    create("leftover", "hollow-4", "", "interrupt: {type: service, services: [cron]}");
    awaitLine(
        () -> plugin("package", "status", "pkg", "--nodewright", "leftover"), "config", "complete");
    assertReported("leftover", "LeftoverPod", cause);
    assertEquals(
        List.of(),
        sandbox
            .client()
            .batch()
            .v1()
            .jobs()
            .inNamespace(NAMESPACE)
            .withLabel("nodewright.nvidia.com/stage", "interrupt")
            .list()
            .getItems());

    nodeWright("leftover").delete();
    awaitLine(() -> condition("leftover", "DeletionBlocked"), cause);
    awaitLine(() -> events("leftover"), "DeletionBlocked", cause);
    assertReported("leftover", "LeftoverPod", cause);

    sandbox.client().pods().inNamespace(NAMESPACE).withName("stray").delete();
    Await.until("the deletion ends", TIMEOUT, () -> nodeWright("leftover").get() == null);
    assertEquals(
        null, sandbox.client().nodes().withName("hollow-4").get().getSpec().getUnschedulable());
  }

  @Test
  @Tag("slow")
  void routineWaitsHaveAStartTime() {
    create("queue", "hollow-5, hollow-6", "interruptionBudget: {count: 1}", "configMap: {a: one}");
    awaitLine(() -> plugin("explain", "queue"), "waiting for its batch (for ");
    awaitLine(() -> plugin("explain", "queue"), "stage apply is running (for ");
    patchPackage("queue", "{\"configMap\": {\"a\": \"two\"}}");
    awaitLine(() -> plugin("explain", "queue"), "are held back", "(for ");
  }

  @Test
  void aVersionChangeCannotSkipTheUninstallOfADeletion() {
    create("deleted", "hollow-7", "", "uninstall: {enabled: true}");
    awaitLine(() -> condition("deleted", "Ready"), "1/1 nodes complete");
    assertEquals(0, run("pause", "deleted", "-y").code());
    nodeWright("deleted").delete();

    patchPackage("deleted", "{\"version\": \"2.0.0\"}");

    assertEquals(0, run("resume", "deleted", "-y").code());
    Await.until("the deletion ends", TIMEOUT, () -> nodeWright("deleted").get() == null);
    assertTrue(
        ranPods.stream().anyMatch(name -> name.matches("deleted.*-1.0.0-uninstall.*")),
        ranPods::toString);
    assertEquals(
        null,
        sandbox
            .client()
            .nodes()
            .withName("hollow-7")
            .get()
            .getMetadata()
            .getAnnotations()
            .get("nodewright.nvidia.com/nodeState_deleted"));
  }

  private void assertReported(String name, String reason, String cause) {
    awaitLine(() -> condition(name, "NodesHeld"), reason, " since ", cause, "Remedy: ");
    awaitLine(() -> events(name), "Wait " + reason, cause);
    awaitLine(
        () -> metrics.raw("/metrics").lines(),
        "nodewright_waiting_nodes{",
        '"' + name + '"',
        '"' + reason + '"',
        "} 1");
    awaitLine(() -> plugin("explain", name), cause, "(for ");
  }

  private static void awaitLine(Supplier<Stream<String>> lines, String... parts) {
    try {
      Await.until(
          "a line has " + List.of(parts),
          TIMEOUT,
          Duration.ofSeconds(1),
          () -> lines.get().anyMatch(line -> Stream.of(parts).allMatch(line::contains)));
    } catch (IllegalStateException e) {
      throw new AssertionError(e.getMessage() + "\n" + String.join("\n", lines.get().toList()), e);
    }
  }

  private void create(String name, String nodes, String specField, String packageField) {
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          nodeSelectors:
            matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]
          %s
          packages:
            pkg:
              version: 1.0.0
              image: example/pkg
              %s
        """
            .formatted(name, nodes, specField, packageField));
  }

  private void patchPackage(String name, String json) {
    nodeWright(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\": {\"packages\": {\"pkg\": " + json + "}}}");
  }

  private Resource<NodeWright> nodeWright(String name) {
    return sandbox.client().resources(NodeWright.class).withName(name);
  }

  private Stream<String> condition(String name, String type) {
    return NodeWrightViews.of(nodeWright(name).get()).status().conditions().stream()
        .filter(each -> each.type().equals(type))
        .flatMap(each -> each.message().lines());
  }

  private Stream<String> events(String name) {
    var events = sandbox.client().v1().events().inNamespace("default");
    return events.withField("involvedObject.name", name).list().getItems().stream()
        .map(event -> event.getReason() + " " + event.getMessage());
  }

  private Stream<String> plugin(String... words) {
    CommandResult result = run(words);
    return (result.out() + result.err()).lines();
  }

  private CommandResult run(String... words) {
    return CommandResult.of(
        Map.of("KUBECONFIG", sandbox.kubeconfig().toString(), "HOME", sandbox.folder().toString()),
        words);
  }
}
