package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Pod;

/// Runs the containers of one node.
public interface ContainerRuntime {
  /// Prepares what the containers of `pod` share, such as volumes. Does not wait if something is
  /// missing, such as a ConfigMap; the kubelet retries later.
  PodSandboxResult open(Pod pod);

  /// Which status changes of `pod` the kubelet reports to the API server.
  Reporting reporting(Pod pod);

  /// Whether the node is up. While it is down, the kubelet neither updates nor deletes its pods.
  boolean up();

  /// Which pod status changes are reported to the API server.
  enum Reporting {
    /// Every change, like a real kubelet.
    EVERY_CHANGE,
    /// Only the start of the pod and its phase changes.
    PHASES,
    /// Only the terminal phase. Saves two requests per pod in scale tests.
    END
  }
}
