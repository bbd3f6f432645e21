package io.nodewright.e2e.scenario;

import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import java.util.List;
import java.util.function.Consumer;

/// Provokes the alerts for a rollout that a MaintenancePolicy blocks, and for an automatic
/// rollback. Then deletes its NodeWrights, which would block later ones.
record PolicyAlerts(RealCluster cluster) {
  private static final String POLICY =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: MaintenancePolicy
      metadata: {name: frozen}
      spec: {maxUnavailable: 0}
      """;

  void provoke(Consumer<List<String>> awaitFired) {
    NodeWrightClient client = new NodeWrightClient(cluster);
    cluster.apply(POLICY);
    apply(
        "alarm-held",
        cluster.nodes().getLast(),
        "held",
        "interrupt: {type: noop}, configMap: {kind: none}");
    apply("alarm-back", cluster.nodes().getFirst(), "good", "configMap: {kind: none}");
    client.awaitComplete("alarm-back");
    apply("alarm-back", cluster.nodes().getFirst(), "bad", "configMap: {kind: fails}");
    awaitFired.accept(List.of("NodeWrightMaintenanceHeld", "NodeWrightRolledBack"));
    List.of("alarm-held", "alarm-back").forEach(client::delete);
    cluster.client().resource(POLICY).delete();
  }

  private void apply(String name, RealNode node, String packageName, String fields) {
    cluster.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          nodeSelectors: {matchLabels: {kubernetes.io/hostname: %s}}
          rollout: {onFailure: Rollback}
          packages:
            %s: {version: 1.0.0, image: %s, %s}
        """
            .formatted(name, node.name(), packageName, TestImages.repository("trouble"), fields));
  }
}
