package io.nodewright.sandbox.kubelet;

/// The result of preparing a pod to run its containers.
public sealed interface PodSandboxResult {
  /// The pod's containers can be started in `home`.
  record Opened(PodSandbox home) implements PodSandboxResult {}

  /// The pod cannot be prepared yet; `message` says what is missing.
  record Waiting(String message) implements PodSandboxResult {}
}
