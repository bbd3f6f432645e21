package io.nodewright.engine.lifecycle;

import java.time.Instant;
import java.util.List;

/// One pod of a Job, which is one attempt at its stage.
///
/// @param disrupted whether its `DisruptionTarget` condition is true
/// @param reason the pod's `status.reason`; empty if absent
/// @param message the pod's `status.message`; empty if absent
/// @param containers the init and main containers whose state is known, in order
public record Attempt(
    String pod,
    String uid,
    Instant created,
    Phase phase,
    boolean deleting,
    boolean disrupted,
    String reason,
    String message,
    List<Container> containers) {

  /// The reason of a pod that counts as succeeded, although an injected container has not.
  public static final String SIDECAR_REMAINS = "SidecarRemains";

  public Attempt {
    containers = List.copyOf(containers);
  }

  public enum Phase {
    PENDING,
    RUNNING,
    SUCCEEDED,
    FAILED,
    UNKNOWN
  }

  /// The status of one container of the pod.
  ///
  /// @param lastMessage the termination message of its previous run; empty if there is none
  /// @param imageId as the container runtime reports it; kept only for inspections
  public record Container(
      String name,
      String image,
      int restarts,
      ContainerState state,
      String lastMessage,
      String imageId) {

    /// A container whose image ID is unknown.
    public Container(
        String name, String image, int restarts, ContainerState state, String lastMessage) {
      this(name, image, restarts, state, lastMessage, "");
    }

    /// A container without a termination message from a previous run.
    public Container(String name, String image, int restarts, ContainerState state) {
      this(name, image, restarts, state, "");
    }
  }

  public sealed interface ContainerState {
    /// The container is not running yet, or waits for a restart.
    ///
    /// @param reason such as `ImagePullBackOff`
    /// @param message may be empty
    record Waiting(String reason, String message) implements ContainerState {}

    record Running() implements ContainerState {}

    /// The container has exited.
    ///
    /// @param reason such as `Error`, `OOMKilled` or `ContainerStatusUnknown`; may be empty
    /// @param message the termination message; may be empty
    record Terminated(int exitCode, String reason, String message, Instant at)
        implements ContainerState {}
  }
}
