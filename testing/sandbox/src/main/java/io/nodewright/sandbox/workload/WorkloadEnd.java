package io.nodewright.sandbox.workload;

import java.time.Duration;

/// Records how a simulated workload container terminated.
public record WorkloadEnd(String namespace, String pod, String node, How how) {

  /// The cause of termination.
  public sealed interface How {
    /// The container exited after SIGTERM.
    ///
    /// @param took the time from SIGTERM to exit
    record Itself(Duration took) implements How {}

    /// The container was killed after SIGTERM.
    ///
    /// @param had the time from SIGTERM to SIGKILL
    /// @param grace the pod's termination grace period
    record Killed(Duration had, Duration grace) implements How {}

    /// The container was killed without a preceding SIGTERM.
    ///
    /// @param grace the pod's termination grace period
    record KilledUnasked(Duration grace) implements How {}

    /// The node went down while the container was running.
    record Node() implements How {}
  }

  /// Whether the container was killed without receiving its full grace period.
  public boolean early() {
    return switch (how) {
      case How.Itself _ -> false;
      case How.Killed(var had, var grace) -> had.compareTo(grace) < 0;
      case How.KilledUnasked(var grace) -> !grace.isZero();
      case How.Node _ -> true;
    };
  }
}
