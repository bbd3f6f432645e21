package io.nodewright.api.legacy;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.internal.NullDefaults;

/// Classifies the package pods of a Skyhook operator, which ran stages without Jobs.
public final class LegacyPods {

  private LegacyPods() {}

  /// Whether the pod may still change its host. Steps run in init containers, so a pod that is past
  /// them has finished even if its main container idles on.
  public static boolean unfinished(Pod pod) {
    String phase = pod.getStatus() == null ? "" : NullDefaults.text(pod.getStatus().getPhase());
    return switch (phase) {
      case "Succeeded", "Failed" -> false;
      case "Running" -> NullDefaults.list(pod.getSpec().getInitContainers()).isEmpty();
      default -> !NullDefaults.text(pod.getSpec().getNodeName()).isEmpty();
    };
  }
}
