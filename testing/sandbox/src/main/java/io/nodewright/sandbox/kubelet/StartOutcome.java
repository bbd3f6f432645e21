package io.nodewright.sandbox.kubelet;

/// The result of trying to start a container.
public sealed interface StartOutcome {
  record Started(RunningContainer container) implements StartOutcome {}

  /// The image was not found. The kubelet retries with back-off.
  ///
  /// @param message for the container's waiting state
  record ImageMissing(String message) implements StartOutcome {}

  /// The container could not be created. The kubelet retries.
  ///
  /// @param reason the waiting reason, such as `CreateContainerConfigError`
  record NotCreated(String reason, String message) implements StartOutcome {}
}
