package io.nodewright.sandbox.kubelet;

import java.time.Duration;

/// Why a pod's containers must be stopped before they finish.
sealed interface TerminationReason {
  /// The time between SIGTERM and SIGKILL.
  Duration grace();

  record Deleted(Duration grace) implements TerminationReason {}

  /// The pod has exceeded its `activeDeadlineSeconds`.
  record DeadlineExceeded(Duration grace) implements TerminationReason {}

  /// The sandbox is shutting down. The pod's status is left unchanged.
  record SandboxStopped() implements TerminationReason {
    @Override
    public Duration grace() {
      return Duration.ZERO;
    }
  }
}
