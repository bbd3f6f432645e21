package io.nodewright.engine.lifecycle;

/// What a failed Pod of a Job means. The first row that matches wins.
public enum AttemptClass {
  /// Lost to a disruption of the node or the Pod; does not count.
  DISRUPTION,
  /// Killed on request: pause, delete, sweep, a person.
  KILLED,
  /// Ran out of its time; counts.
  TIMEOUT,
  /// A container failed; counts.
  FAILURE,
  /// The kubelet refused it or lost sight of it; does not count as a failure.
  REFUSED,
  /// It did not fail.
  NOT_FAILED;

  /// The class of an attempt.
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

  /// Whether it is a failure of the package, which makes its stage `erroring` and counts as a
  /// restart.
  public boolean genuine() {
    return this == TIMEOUT || this == FAILURE;
  }

  private static boolean failed(Attempt.Container container) {
    return container.state() instanceof Attempt.ContainerState.Terminated terminated
        && terminated.exitCode() != 0
        && !terminated.reason().equals("ContainerStatusUnknown");
  }
}
