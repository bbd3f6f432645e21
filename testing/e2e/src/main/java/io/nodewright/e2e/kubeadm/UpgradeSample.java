package io.nodewright.e2e.kubeadm;

import io.nodewright.e2e.cluster.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The sample's two NodeWrights, with the test's registry and download server.
record UpgradeSample(KubeadmCluster cluster, Path file) {
  static final String CONTROL_PLANE = "kubeadm-control-plane";
  static final String WORKERS = "kubeadm-workers";

  String manifests(String version) throws IOException {
    return Files.readString(file)
        .replace("nodewright.local", TestImages.PREFIX)
        .replaceAll("version: v.*", "version: " + version)
        .replaceAll(
            "( +)url: .*",
            "$1url: %s\n$1apply-flags: %s\n$1node-flags: %2$s"
                .formatted(KubeadmCluster.DOWNLOADS, KubeadmCluster.IGNORED_CHECKS));
  }

  /// Waits until the rollout has stopped, and tells its user this cause.
  void awaitFailure(String name, String cause) {
    KubeadmCluster.await(
        name + " stops with \"" + cause + "\"",
        () -> read(name, "{.status.conditions[?(@.type=='RolloutStopped')].message}"),
        message -> message.contains(cause));
  }

  void awaitComplete(String name, int nodes) {
    KubeadmCluster.await(
        name + " is complete",
        () -> read(name, "{.status.status} {.status.completeNodes} {.status.waits}"),
        status -> status.startsWith("complete " + nodes + "/" + nodes));
  }

  /// Retries the failed stage as the guide says, by deleting its Job.
  void retry() throws IOException {
    String job =
        cluster.kubectl(
            "get",
            "jobs",
            "--namespace=nodewright",
            "--output=jsonpath={.items[?(@.status.failed)].metadata.name}");
    cluster.kubectl("delete", "job", job, "--namespace=nodewright");
  }

  void delete() throws IOException {
    cluster.kubectl("delete", "nodewright", WORKERS, CONTROL_PLANE, "--timeout=5m");
  }

  String read(String name, String fields) throws IOException {
    return cluster.kubectl("get", "nodewright", name, "--output=jsonpath=" + fields);
  }
}
