package io.nodewright.sandbox.pod;

/// Thrown if a pod refers to a missing object, such as a ConfigMap. The kubelet retries.
final class MissingReferenceException extends Exception {
  /// @param message what is missing, in the kubelet's wording
  MissingReferenceException(String message) {
    super(message);
  }
}
