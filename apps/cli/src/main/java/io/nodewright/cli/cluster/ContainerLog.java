package io.nodewright.cli.cluster;

/// The log of one run of a container.
record ContainerLog(PackagePods.PackagePod pod, PackagePods.StepContainer container) {
  static final int ALL_LINES = -1;

  /// Identifies the log. Includes the restart count, because each restart begins a new log.
  String key() {
    return pod.uid() + "/" + container.name() + "/" + container.restarts();
  }

  String title() {
    return "%s/%s [%s]".formatted(pod.node(), pod.name(), container.name());
  }

  String path(int tail) {
    return "/api/v1/namespaces/%s/pods/%s/log?container=%s%s"
        .formatted(
            pod.namespace(),
            pod.name(),
            ApiClient.encoded(container.name()),
            tail < 0 ? "" : "&tailLines=" + tail);
  }
}
