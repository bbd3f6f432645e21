package io.nodewright.sandbox.kubelet;

/// Whether the kubelet is running a pod, has terminated it or has rejected it.
public sealed interface PodDisposition {
  /// The phase follows from the container states.
  record Active() implements PodDisposition {}

  /// The kubelet terminated the pod. Its phase is `Failed` unless its containers had succeeded.
  ///
  /// @param reason the pod's status reason, such as `DeadlineExceeded`; empty for a deleted pod
  record Terminated(String reason, String message) implements PodDisposition {}

  /// The kubelet did not admit the pod.
  ///
  /// @param reason the pod's status reason, such as `OutOfpods`
  record Rejected(String reason, String message) implements PodDisposition {}
}
