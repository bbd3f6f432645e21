package io.nodewright.e2e.scenario;

import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/// Reboots the nodes one at a time while a workload with a PodDisruptionBudget runs. The operator's
/// own nodes are drained and rebooted too.
public record RollingRebootScenario(RealCluster cluster) {
  /// Runs the scenario and returns a one-line summary.
  public String rollOut() throws IOException {
    Map<String, String> before = bootIds();
    Map<String, Long> earlierBoots = new TreeMap<>();
    for (RealNode node : cluster.nodes()) {
      earlierBoots.put(node.name(), boots(node));
    }
    int least;
    int samples;
    try (Workload workload = new Workload(cluster)) {
      NodeWrightClient all = new NodeWrightClient(cluster);
      all.apply(
          """
          apiVersion: nodewright.nvidia.com/v1alpha1
          kind: NodeWright
          metadata: {name: kernel}
          spec:
            interruptionBudget: {count: 1}
            packages:
              boot:
                version: 1.0.0
                image: %s
                interrupt: {type: reboot}
                configMap: {modules: "overlay"}
          """
              .formatted(
                  TestImages.reference("kernel-modules", "1.0.0").replaceAll(":1.0.0$", "")));
      all.awaitComplete("kernel");
      least = workload.minReady();
      samples = workload.samples();
    }
    Map<String, String> after = bootIds();
    for (RealNode node : cluster.nodes()) {
      CheckFailedException.unless(
          !bootId(after, node).equals(bootId(before, node)),
          node.name() + ": the boot ID did not change");
      long reboots = boots(node) - earlierBoots.getOrDefault(node.name(), 0L);
      CheckFailedException.unless(
          reboots == 1, node.name() + ": rebooted " + reboots + " times, not once");
      CheckFailedException.unless(
          bootId(after, node).equals(node.bootId()),
          node.name() + ": the Node's boot ID differs from the host's");
    }
    CheckFailedException.unless(
        least >= Workload.MIN_AVAILABLE,
        "only %d pods of the workload were ready; its PodDisruptionBudget requires %d"
            .formatted(least, Workload.MIN_AVAILABLE));
    return "each node rebooted once; at least %d workload pods were ready in all %d samples"
        .formatted(least, samples);
  }

  private static String bootId(Map<String, String> ids, RealNode node) {
    return ids.getOrDefault(node.name(), "");
  }

  private Map<String, String> bootIds() {
    Map<String, String> ids = new TreeMap<>();
    cluster
        .client()
        .nodes()
        .list()
        .getItems()
        .forEach(
            node ->
                ids.put(node.getMetadata().getName(), node.getStatus().getNodeInfo().getBootID()));
    return ids;
  }

  private static long boots(RealNode node) throws IOException {
    Path log = node.logs().resolve("node.log");
    try (var lines = Files.lines(log)) {
      return lines.filter(line -> line.endsWith(" boots")).count();
    }
  }
}
