package io.nodewright.sandbox.kubelet;

import java.time.Instant;

/// How a container terminated.
///
/// @param code the exit code; 128 + n if signal n killed it
/// @param reason the reason in the container status, such as `Completed`
/// @param message the termination message; may be empty
/// @param lost whether the container died because its node went down
public record ContainerExit(
    int code, String reason, String message, Instant finishedAt, boolean lost) {
  private static final int LOST_CODE = 255;

  /// The process exited or was killed by a signal.
  public static ContainerExit of(int code, String message, Instant finishedAt) {
    return new ContainerExit(code, code == 0 ? "Completed" : "Error", message, finishedAt, false);
  }

  public static ContainerExit notStarted(String message, Instant finishedAt) {
    return new ContainerExit(128, "StartError", message, finishedAt, false);
  }

  /// The node went down, as in a reboot, while the container was running.
  public static ContainerExit lost(Instant finishedAt) {
    return new ContainerExit(LOST_CODE, "Unknown", "", finishedAt, true);
  }

  /// The pod was terminated and the container's exit status is unknown.
  public static ContainerExit notLocated(Instant finishedAt) {
    return new ContainerExit(
        137,
        "ContainerStatusUnknown",
        "The container could not be located when the pod was terminated",
        finishedAt,
        false);
  }

  public boolean succeeded() {
    return code == 0;
  }
}
