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

  static void check(KubernetesClient client) {
    try {
      VersionInfo version = client.getKubernetesVersion();
      int minor = Integer.parseInt(version.getMinor().replaceAll("\\D.*", ""));
      if ("1".equals(version.getMajor()) && minor < FULLY_SUPPORTED_MINOR) {
        LOG.warn(
            "Kubernetes 1.{} has known limitations: a Job stuck on an unreachable node is reported late",
            minor);
      }
    } catch (KubernetesClientException | NumberFormatException e) {
      LOG.atDebug().setCause(e).log("failed to read the Kubernetes version");
    }
  }
}
