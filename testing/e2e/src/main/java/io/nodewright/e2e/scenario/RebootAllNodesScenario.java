package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reboots every node at once, which leaves no schedulable node for the operator. The rollout then
/// depends on the fallback replica, a DaemonSet pod that tolerates the cordon.
public record RebootAllNodesScenario(RealCluster cluster, HelmRelease install) {
  private static final String FALLBACK = "nodewright.nvidia.com/operator-fallback";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /// Runs the scenario and returns a one-line summary.
  public String run() throws IOException {
    // Remove an earlier scenario's workload, whose PodDisruptionBudget would block these drains.
    cluster.client().policy().v1().podDisruptionBudget().inNamespace("default").delete();
    cluster.client().apps().deployments().inNamespace("default").delete();
    reboot("two-replicas", () -> {});
    install.scale(1);
    reboot("one-replica", this::loseReplicas);
    install.scale(2);
    return "with two replicas, and with one that was lost, %d node(s) rebooted and were uncordoned"
        .formatted(cluster.nodes().size());
  }

  private void reboot(String name, Runnable meanwhile) throws IOException {
    Map<RealNode, String> before = new HashMap<>();
    for (RealNode node : cluster.nodes()) {
      before.put(node, node.bootId());
    }
    NodeWrightClient all = new NodeWrightClient(cluster);
    all.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %1$s}
        spec:
          packages:
            %1$s: {version: 1.0.0, image: %2$s, interrupt: {type: reboot}, configMap: {modules: overlay}}
        """
            .formatted(name, TestImages.repository("kernel-modules")));
    meanwhile.run();
    all.awaitComplete(name);
    for (RealNode node : cluster.nodes()) {
      CheckFailedException.unless(
          !node.bootId().equals(before.get(node)), node.name() + " did not reboot");
    }
    cluster.until(
        "every node is uncordoned, and no fallback replica is left",
        TIMEOUT,
        () ->
            nodes().stream().noneMatch(node -> cordoned(node) || hasFallback(node))
                && install.pods().stream()
                    .allMatch(
                        pod ->
                            Readiness.isPodReady(pod)
                                && !pod.getMetadata().getLabels().containsKey(FALLBACK)));
  }

  /// Deletes the operator's pods while all nodes are cordoned, as a graceful node shutdown would.
  private void loseReplicas() {
    cluster.until(
        "every node is cordoned, and one has the fallback label",
        TIMEOUT,
        () ->
            nodes().stream().allMatch(RebootAllNodesScenario::cordoned)
                && nodes().stream().anyMatch(RebootAllNodesScenario::hasFallback));
    cluster
        .client()
        .pods()
        .inNamespace(HelmRelease.NAMESPACE)
        .withLabel("nodewright.nvidia.com/operator")
        .delete();
  }

  private List<Node> nodes() {
    return cluster.client().nodes().list().getItems();
  }

  private static boolean cordoned(Node node) {
    return Boolean.TRUE.equals(node.getSpec().getUnschedulable());
  }

  private static boolean hasFallback(Node node) {
    return node.getMetadata().getLabels().containsKey(FALLBACK);
  }
}
