package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.sandbox.CacheCorrectionLog;
import java.util.List;

/// Fails the run if an operator has corrected its cache. No scenario silences a watch.
public record CacheCorrectionCheck(RealCluster cluster, HelmRelease install) {

  /// Reads the log of each ready operator pod. Call it after each scenario, because the next one
  /// may replace the pods.
  public void run() {
    for (Pod pod : install.pods().stream().filter(Readiness::isPodReady).toList()) {
      String name = pod.getMetadata().getName();
      List<String> corrections =
          CacheCorrectionLog.lines(
              cluster.client().pods().inNamespace(HelmRelease.NAMESPACE).withName(name).getLog());
      if (!corrections.isEmpty()) {
        throw new CheckFailedException(
            "the cache of %s differed from the API server:%n%s"
                .formatted(name, String.join("\n", corrections)));
      }
    }
  }
}
