package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.LogTail;
import io.nodewright.sandbox.workload.WorkloadEnd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// A rollout that PodDisruptionBudgets block halfway, so that another operator can take it over.
///
/// Every step appends a line to a journal file on its host, starting with the package name and the
/// agent's mode, such as `apply-check`. Each rollout has a package called `base`.
abstract class BlockedRollout {
  static final String NAME = "reboot";
  static final String JOURNAL = "/var/log/steps";
  static final List<String> MODES =
      List.of(
          "apply",
          "apply-check",
          "config",
          "config-check",
          "post-interrupt",
          "post-interrupt-check");
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final JsonMapper JSON = new JsonMapper();

  final Sandbox sandbox;
  final KubernetesClient client;

  BlockedRollout(Sandbox sandbox) {
    this.sandbox = sandbox;
    this.client = sandbox.client();
  }

  /// Creates the resources. Needs a running operator.
  abstract void start() throws IOException;

  /// Waits until the audit log shows a blocked eviction that was sent after `since`.
  abstract void awaitBlocked(Instant since) throws IOException;

  /// Deletes the PodDisruptionBudgets, and checks that no step or reboot was lost or repeated.
  abstract void finish() throws IOException;

  /// The most nodes that may be cordoned at once.
  abstract int maxUnavailable();

  final List<String> journal(String node) {
    try {
      return Files.readAllLines(sandbox.node(node).file(JOURNAL));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  final void await(String what, BooleanSupplier condition) {
    try {
      Await.until(what, TIMEOUT, Duration.ofMillis(500), condition);
    } catch (IllegalStateException e) {
      throw new AssertionError(
          client.getKubernetesSerialization().asYaml(resource())
              + LogTail.of(sandbox.folder().resolve("logs/operator.log"), 5000),
          e);
    }
  }

  final void awaitComplete() {
    await(
        "the rollout is complete",
        () -> {
          NodeWright resource = resource();
          PublishedStatus status = NodeWrightViews.of(resource).status();
          return status.status() == Status.COMPLETE
              && status.observedGeneration() == resource.getMetadata().getGeneration();
        });
    await("no node is cordoned", () -> cordoned().isEmpty());
  }

  final void awaitRefusedEviction(String pod, Instant since) {
    await("the eviction of " + pod + " is refused", () -> evictionRefused(pod, since));
  }

  final void deleteBudgets() {
    client.policy().v1().podDisruptionBudget().inNamespace("default").delete();
  }

  /// Checks that the pod terminated once, and that no kill or reboot cut its grace period short.
  final void assertEvicted(String pod) {
    assertEquals(
        List.of(false),
        sandbox.workloads().ends().stream()
            .filter(end -> end.pod().equals(pod))
            .map(WorkloadEnd::early)
            .toList());
  }

  final List<String> cordoned() {
    return client.nodes().withField("spec.unschedulable", "true").list().getItems().stream()
        .map(node -> node.getMetadata().getName())
        .toList();
  }

  /// Starts a pod with a PodDisruptionBudget that allows no eviction.
  final void startProtectedPod(String name, String node, String tolerations) {
    sandbox.apply(
        """
      apiVersion: v1
      kind: Pod
      metadata: {name: %1$s, namespace: default, labels: {app: %1$s}}
      spec:
        nodeName: %2$s
        tolerations: [%3$s]
        automountServiceAccountToken: false
        containers: [{name: main, image: nodewright.local/workload}]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: %1$s, namespace: default}
      spec: {minAvailable: 1, selector: {matchLabels: {app: %1$s}}}
      """
            .formatted(name, node, tolerations));
    await(name + " is ready", () -> client.pods().inNamespace("default").withName(name).isReady());
  }

  /// Adds an image whose steps all run `script`, with the package and the mode as arguments.
  final void addPackage(String name, String script) throws IOException {
    Path source = sandbox.folder().resolve("packages").resolve(name);
    Files.writeString(
        Files.createDirectories(source.resolve("skyhook_dir")).resolve("step.sh"), script);
    String modes = MODES.stream().map(mode -> steps(name, mode)).collect(Collectors.joining(","));
    Files.writeString(
        source.resolve("config.json"),
        """
        {"schema_version": "v1", "package_name": "%s", "package_version": "1.0.0",
         "expected_config_files": [], "modes": {%s}}
        """
            .formatted(name, modes));
    sandbox.images().addPackage("nodewright.local/" + name + ":1.0.0", source);
  }

  private NodeWright resource() {
    return client.resources(NodeWright.class).withName(NAME).get();
  }

  private boolean evictionRefused(String pod, Instant since) {
    try (Stream<String> lines = Files.lines(sandbox.folder().resolve("logs/audit.log"))) {
      return lines
          .filter(line -> line.contains("/" + pod + "/eviction") && line.contains("\"code\":429"))
          .filter(line -> line.endsWith("}")) // the last line may be partly written
          .map(line -> JSON.readTree(line).path("requestReceivedTimestamp").asString())
          .anyMatch(time -> Instant.parse(time).isAfter(since));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String steps(String packageName, String mode) {
    return """
        "%1$s": [{"name": "%1$s", "path": "step.sh", "arguments": ["%2$s", "%1$s"], "returncodes": [0],
                  "on_host": true, "idempotence": false, "upgrade_step": false}]
        """
        .formatted(mode, packageName);
  }
}
