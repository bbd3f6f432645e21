package io.nodewright.sandbox.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.sandbox.machine.NodeFolder;
import java.nio.file.Path;

/// The directories of one pod.
///
/// @param here the pod's directory, as a path on the local machine
/// @param inNode the same directory, as a path on the node
/// @param logs the local directory for container logs
record PodFolders(Path here, String inNode, Path logs) {

  static PodFolders of(Pod pod, NodeFolder node, Path logs) {
    String uid = pod.getMetadata().getUid();
    return new PodFolders(node.pod(uid), NodeFolder.podInNode(uid), logsOf(pod, logs));
  }

  /// The log file of one run of a container, below the log directory of all pods.
  static Path logOf(Pod pod, String container, int attempt, Path logs) {
    return logsOf(pod, logs).resolve(logPath(container, attempt));
  }

  private static Path logsOf(Pod pod, Path logs) {
    var metadata = pod.getMetadata();
    return logs.resolve(
        "%s_%s_%s".formatted(metadata.getNamespace(), metadata.getName(), metadata.getUid()));
  }

  private static String logPath(String container, int attempt) {
    return container + "/" + attempt + ".log";
  }

  /// The directory for one run of a container, as a path on the local machine.
  Path container(String name, int attempt) {
    return here.resolve(containerPath(name, attempt));
  }

  /// The directory for one run of a container, as a path on the node.
  String containerInNode(String name, int attempt) {
    return inNode + "/" + containerPath(name, attempt);
  }

  Path log(String name, int attempt) {
    return logs.resolve(logPath(name, attempt));
  }

  private static String containerPath(String name, int attempt) {
    return "containers/%s/%d".formatted(name, attempt);
  }
}
