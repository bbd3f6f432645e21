package io.nodewright.e2e.scenario;

import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/// Checks that a canary that never returns from its reboot, and whose Node is then deleted, leaves
/// the other hosts untouched. The cluster has one node fewer afterwards.
public record LostCanaryScenario(RealCluster cluster, HelmRelease install) {

  private static final String NAME = "lost-canary";
  private static final String CHANGED = "etc/modules-load.d/50-nodewright-fatal.conf";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /// Runs the scenario and returns a one-line summary.
  public String run() throws IOException {
    RealNode canary = cluster.nodes().getFirst();
    List<RealNode> others = cluster.nodes().subList(1, cluster.nodes().size());
    List<String> bootIds = others.stream().map(LostCanaryScenario::bootId).toList();
    String before = bootId(canary);
    apply();
    cluster.until("the canary reboots", TIMEOUT, () -> !bootId(canary).equals(before));
    cluster.until("the canary is powered off", TIMEOUT, canary::powerOff);
    CheckFailedException.unless(
        Files.exists(canary.written(CHANGED)), "the canary lacks the change");

    cluster.client().nodes().withName(canary.name()).delete();
    awaitStop(canary);
    restartWithoutStatus();
    awaitStop(canary);

    CheckFailedException.unless(
        others.stream().noneMatch(node -> Files.exists(node.written(CHANGED)))
            && others.stream().map(LostCanaryScenario::bootId).toList().equals(bootIds)
            && cluster
                .client()
                .nodes()
                .withField("spec.unschedulable", "true")
                .list()
                .getItems()
                .isEmpty(),
        "another node was changed, rebooted or cordoned");
    new NodeWrightClient(cluster).delete(NAME);
    return "%d other host(s) untouched, across a restart and a lost status"
        .formatted(others.size());
  }

  private void awaitStop(RealNode canary) {
    cluster.until(
        "the rollout has stopped",
        TIMEOUT,
        () ->
            new NodeWrightClient(cluster)
                .message(NAME, "Stalled")
                .contains(canary.name() + " was deleted"));
  }

  private void restartWithoutStatus() {
    var operator =
        cluster
            .client()
            .apps()
            .deployments()
            .inNamespace(HelmRelease.NAMESPACE)
            .withName(HelmRelease.MANAGER);
    int replicas = operator.require().getSpec().getReplicas();
    operator.scale(0);
    cluster.until("the operator's pods are gone", TIMEOUT, () -> install.pods().isEmpty());
    new NodeWrightClient(cluster).eraseStatus(NAME);
    operator.scale(replicas);
    cluster.until("every operator replica is ready", TIMEOUT, operator::isReady);
  }

  private void apply() {
    cluster.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          interruptionBudget: {count: 1}
          rollout: {pauseAt: [1], onFailure: Stop}
          packages:
            fatal:
              image: %s
              version: 1.0.0
              interrupt: {type: reboot}
              configMap: {modules: never_loaded}
        """
            .formatted(NAME, TestImages.repository("kernel-modules")));
  }

  private static String bootId(RealNode node) {
    try {
      return node.bootId();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
