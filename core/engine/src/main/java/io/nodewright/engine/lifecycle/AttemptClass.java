package io.nodewright.engine.lifecycle;

/// Classifies a Job's pod by why it failed. The first constant that matches applies.
public enum AttemptClass {
  /// Lost to an eviction or another disruption. Does not count as a failure.
  DISRUPTION,
  /// Deleted, for example by a pause or by a user. Does not count as a failure.
  KILLED,
  /// Exceeded its deadline. Counts as a failure.
  TIMEOUT,
  /// A container exited with an error. Counts as a failure.
  FAILURE,
  /// The kubelet rejected the pod or lost track of it. Does not count as a failure.
  REFUSED,
  /// The pod's phase is not `Failed`.
  NOT_FAILED;

  public static AttemptClass of(Attempt attempt) {
    if (attempt.phase() != Attempt.Phase.FAILED) {
      return NOT_FAILED;
    }
    if (attempt.disrupted()) {
      return DISRUPTION;
    }
    if (attempt.deleting()) {
      return KILLED;
    }
    if (attempt.reason().equals("DeadlineExceeded")) {
      return TIMEOUT;
    }
    for (Attempt.Container container : attempt.containers()) {
      if (failed(container)) {
        return FAILURE;
      }
    }
    return REFUSED;
  }

  /// Whether the package itself failed, which makes its stage `erroring` and counts as a restart.
  public boolean genuine() {
    return this == TIMEOUT || this == FAILURE;
  }

  private static boolean failed(Attempt.Container container) {
    return container.state() instanceof Attempt.ContainerState.Terminated terminated
        && terminated.exitCode() != 0
        && !terminated.reason().equals("ContainerStatusUnknown");
  }
}
