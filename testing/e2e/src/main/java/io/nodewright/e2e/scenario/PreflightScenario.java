package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;

/// Checks that a package that fails its preflight causes no eviction, and that after a successful
/// preflight the node is drained, rebooted and uncordoned even if the registry is down.
public record PreflightScenario(RealCluster cluster, TestImages images) {
  private static final String NAME = "preflight";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /// Runs the scenario and returns a one-line summary.
  public String run() throws IOException {
    RealNode node = cluster.nodes().getLast();
    String bootId = node.bootId();
    createPod(node, "bystander");
    pushUnrunnableImage();
    rejects(node, "kernel-modules", "9.9.9", "", "not found");
    rejects(node, "other-architecture", "1.0.0", "", "exec format error");
    rejects(
        node,
        "kernel-modules",
        "1.0.0",
        "{name: T, valueFrom: {secretKeyRef: {name: absent, key: t}}}",
        "secret \"absent\" not found");

    // The protected pod blocks the drain, so the registry can be stopped before the first stage.
    createPod(node, "protected");
    apply(node, "kernel-modules", "1.0.0", "");
    cluster.until("the node is cordoned", TIMEOUT, () -> cordoned(node));
    cluster.registry().close();
    try {
      pod("protected").delete();
      new NodeWrightClient(cluster).awaitComplete(NAME);
    } finally {
      cluster.registry().restart();
    }
    CheckFailedException.unless(
        !node.bootId().equals(bootId)
            && pod("bystander").get() == null
            && !cordoned(node)
            && Files.exists(node.written("etc/modules-load.d/50-nodewright-pulled.conf")),
        "the node was not drained, changed, rebooted and uncordoned");
    requireDigests();
    // The drain may have evicted an operator pod, whose replacement had to wait for the registry.
    cluster.until(
        "every operator replica is ready",
        TIMEOUT,
        () ->
            cluster
                .client()
                .apps()
                .deployments()
                .inNamespace(HelmRelease.NAMESPACE)
                .withName(HelmRelease.MANAGER)
                .isReady());
    new NodeWrightClient(cluster).delete(NAME);
    return "three broken packages evicted nothing; a reboot completed without the registry";
  }

  private void rejects(RealNode node, String image, String version, String env, String cause) {
    apply(node, image, version, env);
    NodeWrightClient client = new NodeWrightClient(cluster);
    cluster.until(
        "the wait reason quotes " + cause,
        TIMEOUT,
        () -> client.message(NAME, "NodesHeld").contains(cause));
    System.out.println("  " + client.message(NAME, "NodesHeld"));
    CheckFailedException.unless(
        !cordoned(node) && pod("bystander").require().getMetadata().getDeletionTimestamp() == null,
        "the node was drained despite " + cause);
  }

  /// Pushes an image whose `sh` cannot be executed, as if it were built for another architecture.
  private void pushUnrunnableImage() throws IOException {
    Path shell =
        Files.write(cluster.folder().resolve("foreign-shell"), new byte[] {0x7f, 'E', 'L', 'F', 0});
    Files.setPosixFilePermissions(shell, PosixFilePermissions.fromString("rwxr-xr-x"));
    images.pushFiles("other-architecture", "1.0.0", shell, "usr/bin/sh");
  }

  private void requireDigests() {
    List<String> run =
        cluster
            .client()
            .batch()
            .v1()
            .jobs()
            .inAnyNamespace()
            .withLabel("nodewright.nvidia.com/name", NAME)
            .list()
            .getItems()
            .stream()
            .flatMap(job -> job.getSpec().getTemplate().getSpec().getInitContainers().stream())
            .map(each -> each.getImage())
            .toList();
    CheckFailedException.unless(
        !run.isEmpty() && run.stream().allMatch(image -> image.contains("@sha256:")),
        "the Jobs did not all run digests: " + run);
  }

  private void apply(RealNode node, String image, String version, String env) {
    cluster.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          nodeSelectors: {matchLabels: {kubernetes.io/hostname: %s}}
          podNonInterruptLabels: {matchLabels: {app: protected}}
          rollout: {preflight: true}
          packages:
            pulled:
              image: %s
              version: %s
              env: [%s]
              interrupt: {type: reboot, when: Required}
              configMap: {modules: never_loaded}
        """
            .formatted(NAME, node.name(), TestImages.repository(image), version, env));
  }

  private void createPod(RealNode node, String name) {
    cluster.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %1$s, namespace: default, labels: {app: %1$s}}
        spec:
          nodeName: %2$s
          terminationGracePeriodSeconds: 1
          containers: [{name: app, image: "%3$s"}]
        """
            .formatted(name, node.name(), TestImages.reference("motd", "1.0.0")));
    cluster.until("pod " + name + " is ready", TIMEOUT, () -> pod(name).isReady());
  }

  private Resource<Pod> pod(String name) {
    return cluster.client().pods().inNamespace("default").withName(name);
  }

  private boolean cordoned(RealNode node) {
    return Boolean.TRUE.equals(
        cluster.client().nodes().withName(node.name()).require().getSpec().getUnschedulable());
  }
}
