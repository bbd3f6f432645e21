package io.nodewright.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.VersionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns about Kubernetes versions that lack Job features the operator relies on.
final class ClusterVersion {

  private static final int FULLY_SUPPORTED_MINOR = 31;
  private static final Logger LOG = LoggerFactory.getLogger(ClusterVersion.class);

  private ClusterVersion() {}

  /// Logs one warning that lists the limitations of this cluster's version, if it has any.
  static void check(KubernetesClient client) {
    try {
      VersionInfo version = client.getKubernetesVersion();
      int minor = Integer.parseInt(version.getMinor().replaceAll("\\D.*", ""));
      String lost = limitations(minor);
      if ("1".equals(version.getMajor()) && !lost.isEmpty()) {
        LOG.warn("Kubernetes 1.{} has known limitations: {}", minor, lost);
      }
    } catch (KubernetesClientException | NumberFormatException e) {
      LOG.atDebug().setCause(e).log("failed to read the Kubernetes version");
    }
  }

  /// The limitations of a Kubernetes 1.x minor version, separated by semicolons; empty if none.
  static String limitations(int minor) {
    StringBuilder lost = new StringBuilder();
    add(lost, minor, FULLY_SUPPORTED_MINOR, "a Job stuck on an unreachable node is reported late");
    add(lost, minor, 29, "two attempts may write the host directory at once");
    add(lost, minor, 27, "failed attempts pile up");
    add(lost, minor, 26, "evictions count against the backoff limit");
    add(lost, minor, 23, "attempt counts are unreliable");
    add(lost, minor, 22, "finished Jobs are not cleaned up");
    add(lost, minor, 21, "a pause cannot stop a running stage");
    return lost.toString();
  }

  private static void add(StringBuilder lost, int minor, int since, String loss) {
    if (minor < since) {
      lost.append(lost.isEmpty() ? "" : "; ").append(loss);
    }
  }
}
