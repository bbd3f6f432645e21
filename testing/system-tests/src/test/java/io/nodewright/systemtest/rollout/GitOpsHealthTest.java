package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks the health that kstatus and Argo CD's health check report during a real rollout. Slow,
/// because it compiles `tools/gitops-health`.
@Tag("sandbox")
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class GitOpsHealthTest {

  private final KubernetesSerialization serialization = new KubernetesSerialization();

  @Test
  void followsARolloutFromCreationToFailure(@TempDir Path folder)
      throws IOException, InterruptedException {
    List<NodeWright> seen = new ArrayList<>();
    try (RolloutCluster cluster =
        new RolloutCluster(
            options -> options.withNodes(0).withHollowNodes(1).withWorkloads(), Map.of())) {
      Supplier<NodeWright> stored =
          cluster.client().resources(NodeWright.class).withName("nw")::get;
      seen.add(apply(cluster, 0, "1.0.0"));
      cluster.await("nw", Status.WAITING);
      seen.add(stored.get());
      apply(cluster, 1, "1.0.0");
      cluster.await("nw", Status.COMPLETE).apply(OtherControllersTest.GUARDED_POD);
      seen.add(stored.get());
      seen.add(apply(cluster, 1, "2.0.0"));
      cluster.until("it stalls", () -> cluster.condition("nw", "Stalled").isPresent());
      seen.add(stored.get());
    }
    assertEquals(
        List.of(
            "InProgress Progressing",
            "InProgress Suspended",
            "Current Healthy",
            "InProgress Progressing",
            "Failed Degraded"),
        healthOf(seen, folder));
  }

  @Test
  void aCanaryThatWaitsForApprovalIsSuspended(@TempDir Path folder)
      throws IOException, InterruptedException {
    try (RolloutCluster cluster =
        new RolloutCluster(options -> options.withNodes(0).withHollowNodes(2), Map.of())) {
      cluster
          .apply(
              """
          apiVersion: nodewright.nvidia.com/v1alpha1
          kind: NodeWright
          metadata: {name: nw}
          spec: {rollout: {pauseAt: [1]}, packages: {tune: {version: 1.0.0, image: example/tune}}}
          """)
          .until("it waits", () -> cluster.condition("nw", "AwaitingApproval").isPresent());
      assertEquals(
          List.of("InProgress Suspended"),
          healthOf(
              List.of(cluster.client().resources(NodeWright.class).withName("nw").require()),
              folder));
    }
  }

  @Test
  void aRebootThatWaitsForItsWindowIsHealthy(@TempDir Path folder)
      throws IOException, InterruptedException {
    String waiting =
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: nw, generation: 1}
        status:
          observedGeneration: 1
          conditions: [{type: Ready, status: "False", reason: AwaitingMaintenanceWindow, observedGeneration: 1}]
        """;
    assertEquals(
        List.of("InProgress Healthy"),
        healthOf(List.of(serialization.unmarshal(waiting, NodeWright.class)), folder));
  }

  private NodeWright apply(RolloutCluster cluster, int budget, String version) {
    String manifest =
        """
    apiVersion: nodewright.nvidia.com/v1alpha1
    kind: NodeWright
    metadata: {name: nw}
    spec:
      interruptionBudget: {count: %d}
      drainConfig: {timeout: 2s}
      packages: {tune: {version: %s, image: example/tune, interrupt: {type: reboot}}}
    """
            .formatted(budget, version);
    return cluster
        .client()
        .resource(serialization.unmarshal(manifest, NodeWright.class))
        .serverSideApply();
  }

  private List<String> healthOf(List<NodeWright> objects, Path folder)
      throws IOException, InterruptedException {
    String patch =
        Files.readString(RolloutCluster.project().resolve("samples/gitops/argocd-health.yaml"));
    String lua =
        serialization
            .unmarshal(patch, ConfigMap.class)
            .getData()
            .getOrDefault("resource.customizations.health.nodewright.nvidia.com_NodeWright", "");
    List<String> command = new ArrayList<>();
    command.add(RolloutCluster.project().resolve("tools/gitops-health/run").toString());
    command.add(Files.writeString(folder.resolve("health.lua"), lua).toString());
    for (NodeWright object : objects) {
      command.add(
          Files.writeString(folder.resolve(command.size() + ".json"), serialization.asJson(object))
              .toString());
    }
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (BufferedReader output = process.inputReader()) {
      List<String> lines = output.lines().toList();
      assertEquals(0, process.waitFor());
      return lines;
    }
  }
}
