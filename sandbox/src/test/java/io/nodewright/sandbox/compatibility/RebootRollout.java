package io.nodewright.sandbox.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.LogTail;
import io.nodewright.sandbox.workload.WorkloadEnd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A rollout of two packages, one node at a time, with a drain, a reboot and a retried stage.
///
/// A stage fails once on node-0, and a PodDisruptionBudget holds the drain of node-1. Every step
/// appends to a journal on its host.
final class RebootRollout {
  static final String NAME = "reboot";
  static final String JOURNAL = "/var/log/steps";
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final List<String> MODES =
      List.of(
          "apply",
          "apply-check",
          "config",
          "config-check",
          "post-interrupt",
          "post-interrupt-check");
  private static final String SCRIPT =
      """
      #!/bin/sh
      echo "$1 $2" | tee -a /var/log/steps
      if rm "/etc/fail-once-$1-$2" 2>/dev/null; then exit 1; fi
      """;
  private static final String WORKLOAD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: training, namespace: default, labels: {app: training}}
      spec:
        nodeName: node-1
        automountServiceAccountToken: false
        containers: [{name: main, image: nodewright.local/workload}]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: training, namespace: default}
      spec: {minAvailable: 1, selector: {matchLabels: {app: training}}}
      """;
  private static final String RESOURCES =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: DeploymentPolicy
      metadata: {name: one-by-one}
      spec:
        default: {budget: {count: 1}, strategy: {fixed: {initialBatch: 1}}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: reboot}
      spec:
        deploymentPolicy: one-by-one
        packages:
          base: {version: 1.0.0, image: nodewright.local/base, configMap: {setting: one}}
          kernel:
            version: 1.0.0
            image: nodewright.local/kernel
            dependsOn: {base: 1.0.0}
            interrupt: {type: reboot}
      """;

  private final Sandbox sandbox;
  private final KubernetesClient client;

  /// Adds the package images and starts the workload.
  RebootRollout(Sandbox sandbox) throws IOException {
    this.sandbox = sandbox;
    this.client = sandbox.client();
    addPackage("base");
    addPackage("kernel");
    sandbox.apply(WORKLOAD);
    await(
        "the workload is ready",
        () -> client.pods().inNamespace("default").withName("training").isReady());
  }

  void start() throws IOException {
    Files.createFile(sandbox.node("node-0").file("/etc/fail-once-base-config"));
    for (String resource : RESOURCES.split("---\n", -1)) {
      sandbox.apply(resource);
    }
  }

  /// Waits until the API server has refused one more eviction. Needs the audit log.
  void awaitBlockedDrain(long refusedBefore) {
    await("an eviction is refused", () -> refusedEvictions() > refusedBefore);
    assertEquals(List.of("node-1"), cordoned());
    assertEquals(List.of(), sandbox.workloads().ends());
  }

  long refusedEvictions() {
    try (Stream<String> lines = Files.lines(sandbox.folder().resolve("logs/audit.log"))) {
      return lines
          .filter(line -> line.contains("/training/eviction") && line.contains("\"code\":429"))
          .count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Lets the drain proceed, and checks that no step or reboot was lost or repeated.
  void finish() throws IOException {
    client.policy().v1().podDisruptionBudget().inNamespace("default").delete();
    await(
        "the rollout is complete",
        () -> NodeWrightViews.of(resource()).status().status() == Status.COMPLETE);
    await("no node is cordoned", () -> cordoned().isEmpty());
    assertEquals(
        List.of(false), sandbox.workloads().ends().stream().map(WorkloadEnd::early).toList());
    for (int i = 0; i < sandbox.options().nodes(); i++) {
      List<String> expected = new ArrayList<>();
      MODES.subList(0, 4).forEach(mode -> expected.add("base " + mode));
      MODES.forEach(mode -> expected.add("kernel " + mode));
      if (i == 0) {
        expected.add(2, "base config");
      }
      SandboxNode node = sandbox.node("node-" + i);
      assertEquals(expected, journal(node.name()), node.name());
      assertEquals(List.of("reboot"), node.systemctlCalls(), node.name());
    }
  }

  List<String> journal(String node) {
    try {
      return Files.readAllLines(sandbox.node(node).file(JOURNAL));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void await(String what, BooleanSupplier condition) {
    try {
      Await.until(what, TIMEOUT, Duration.ofMillis(500), condition);
    } catch (IllegalStateException e) {
      throw new AssertionError(
          client.getKubernetesSerialization().asYaml(resource())
              + LogTail.of(sandbox.folder().resolve("logs/operator.log"), 5000),
          e);
    }
  }

  private NodeWright resource() {
    return client.resources(NodeWright.class).withName(NAME).get();
  }

  private List<String> cordoned() {
    return client.nodes().withField("spec.unschedulable", "true").list().getItems().stream()
        .map(node -> node.getMetadata().getName())
        .toList();
  }

  private static String steps(String packageName, String mode) {
    return """
        "%1$s": [{"name": "%1$s", "path": "step.sh", "arguments": ["%2$s", "%1$s"], "returncodes": [0],
                  "on_host": true, "idempotence": false, "upgrade_step": false}]
        """
        .formatted(mode, packageName);
  }

  private void addPackage(String name) throws IOException {
    Path source = sandbox.folder().resolve("packages").resolve(name);
    Files.writeString(
        Files.createDirectories(source.resolve("skyhook_dir")).resolve("step.sh"), SCRIPT);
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
}
