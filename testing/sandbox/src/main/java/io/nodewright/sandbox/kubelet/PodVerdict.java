package io.nodewright.sandbox.kubelet;

/// Whether the kubelet is running a pod, has terminated it or has rejected it.
public sealed interface PodVerdict {
  /// The phase follows from the container states.
  record Open() implements PodVerdict {}

  /// The kubelet terminated the pod. Its phase is `Failed` unless its containers had succeeded.
  ///
  /// @param reason the pod's status reason, such as `DeadlineExceeded`; empty for a deleted pod
  record Over(String reason, String message) implements PodVerdict {}

  /// The kubelet did not admit the pod.
  ///
  /// @param reason the pod's status reason, such as `OutOfpods`
  record Refused(String reason, String message) implements PodVerdict {}
}
