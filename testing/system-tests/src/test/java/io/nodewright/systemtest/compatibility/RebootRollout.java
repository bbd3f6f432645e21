package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A rollout of two packages, one node at a time, with a drain, a reboot and a retried stage.
///
/// A stage fails once on node-0, and a PodDisruptionBudget holds the drain of node-1.
final class RebootRollout extends BlockedRollout {
  private static final String SCRIPT =
      """
      #!/bin/sh
      echo "$1 $2" | tee -a /var/log/steps
      if rm "/etc/fail-once-$1-$2" 2>/dev/null; then exit 1; fi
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

  /// Adds the package images and starts the workload.
  RebootRollout(Sandbox sandbox) throws IOException {
    super(sandbox);
    addPackage("base", SCRIPT);
    addPackage("kernel", SCRIPT);
    startProtectedPod("training", "node-1", "");
  }

  @Override
  void start() throws IOException {
    Files.createFile(sandbox.node("node-0").file("/etc/fail-once-base-config"));
    for (String resource : RESOURCES.split("---\n", -1)) {
      sandbox.apply(resource);
    }
    awaitRefusedEviction("training", Instant.EPOCH);
    // The first release can start on node-1 before it has uncordoned node-0.
    await(
        "node-0 is rebooted and uncordoned",
        () ->
            journal("node-0").contains("kernel post-interrupt-check")
                && !cordoned().contains("node-0"));
  }

  @Override
  void awaitBlocked(Instant since) {
    awaitRefusedEviction("training", since);
    assertEquals(List.of("node-1"), cordoned());
    assertEquals(List.of(), sandbox.workloads().ends());
  }

  @Override
  void finish() throws IOException {
    deleteBudgets();
    awaitComplete();
    assertEvicted("training");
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

  @Override
  int maxUnavailable() {
    return 1;
  }
}
