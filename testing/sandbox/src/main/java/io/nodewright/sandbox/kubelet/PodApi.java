package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;

/// The pod requests that the kubelet sends to the API server.
interface PodApi {
  /// Updates the pod's status with a strategic merge patch, like a real kubelet.
  Result writeStatus(Pod pod, PodStatus status);

  /// Deletes `pod` with a grace period of zero, once its containers have terminated.
  Result remove(Pod pod);

  enum Result {
    DONE,
    /// The pod no longer exists, or was replaced by another of the same name.
    GONE,
    /// The request failed and should be retried.
    TRY_AGAIN
  }
}
