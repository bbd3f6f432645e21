package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.e2e.cluster.Distribution;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Installs, upgrades and uninstalls the chart with Helm.
public record HelmRelease(RealCluster cluster, Distribution release) {
  public static final String NAMESPACE = "nodewright";

  /// The name of the operator's Deployment and ServiceAccount.
  public static final String MANAGER = "nodewright-controller-manager";

  /// Installs the chart, or replaces it, and waits until its pods are ready.
  public void install(String tag) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of("upgrade", "--install", "nodewright", "--create-namespace", "--wait"));
    words.addAll(release.chart());
    words.addAll(values());
    if (!release.published()) {
      words.addAll(images(tag));
    }
    cluster.helm().run(words);
    cluster
        .client()
        .namespaces()
        .withName(NAMESPACE)
        .edit(
            namespace ->
                namespace
                    .edit()
                    .editMetadata()
                    .addToLabels(Map.of("pod-security.kubernetes.io/enforce", "privileged"))
                    .endMetadata()
                    .build());
  }

  /// Upgrades to images with another tag and waits until the new pods are ready.
  public void upgrade(String tag) throws IOException {
    List<String> all = new ArrayList<>(values());
    all.addAll(images(tag));
    upgrade(all);
  }

  /// Sets the number of replicas, with the matching PodDisruptionBudget from the documentation.
  public void scale(int replicas) throws IOException {
    upgrade(
        List.of(
            "--namespace=" + NAMESPACE,
            "--reuse-values",
            "--set=controllerManager.replicas=" + replicas,
            "--set=controllerManager.podDisruptionBudget.minAvailable=" + (replicas > 1 ? 1 : 0)));
  }

  public void set(String value, String text) throws IOException {
    upgrade(
        List.of(
            "--namespace=" + NAMESPACE, "--reuse-values", "--set-string=" + value + "=" + text));
  }

  private void upgrade(List<String> flags) throws IOException {
    List<String> words = new ArrayList<>(List.of("upgrade", "nodewright", "--wait"));
    words.addAll(release.chart());
    words.addAll(flags);
    cluster.helm().run(words);
  }

  public void uninstall() throws IOException {
    cluster
        .helm()
        .run(
            List.of("uninstall", "nodewright", "--namespace", NAMESPACE, "--wait", "--timeout=5m"));
  }

  /// The operator's pods, except terminating ones.
  public List<Pod> pods() {
    return cluster
        .client()
        .pods()
        .inNamespace(NAMESPACE)
        .withLabel("control-plane", "controller-manager")
        .list()
        .getItems()
        .stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .toList();
  }

  private static List<String> images(String tag) {
    return List.of(
        "--set=controllerManager.manager.image.repository=" + TestImages.repository("operator"),
        "--set=controllerManager.manager.image.tag=" + tag,
        "--set=controllerManager.manager.agent.repository=" + TestImages.repository("agent"),
        "--set=controllerManager.manager.agent.tag=" + tag);
  }

  static List<String> values() {
    return List.of(
        "--namespace=" + NAMESPACE,
        "--timeout=5m",
        "--set=webhook.removalImage=" + TestImages.repository("kubectl"),
        "--set-string=webhook.removalTag=1",
        // Keep resource requests small, because all nodes share one machine.
        "--set=limitRange.defaultRequest.cpu=10m",
        "--set=limitRange.defaultRequest.memory=32Mi",
        "--set=controllerManager.manager.resources.limits.memory=512Mi",
        "--set=controllerManager.manager.resources.limits.cpu=1",
        "--set=controllerManager.manager.resources.requests.memory=256Mi",
        "--set=controllerManager.manager.resources.requests.cpu=100m");
  }
}
