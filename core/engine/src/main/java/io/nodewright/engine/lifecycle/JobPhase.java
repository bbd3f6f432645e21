package io.nodewright.engine.lifecycle;

import java.time.Instant;

/// The phase of a Job. A Job still counts as unfinished while it is suspended, has the
/// `FailureTarget` condition, or is deleted but has a pod on the node.
public sealed interface JobPhase {

  /// Neither complete nor failed.
  record Unfinished() implements JobPhase {}

  /// The Job controller has decided that the Job fails, and its pods are still terminating.
  record Failing(Instant since) implements JobPhase {}

  record Complete(Instant at) implements JobPhase {}

  /// The Job has failed.
  ///
  /// @param reason from the `Failed` condition, such as `BackoffLimitExceeded`
  /// @param message from the same condition
  record Failed(String reason, String message, Instant at) implements JobPhase {}

  /// The Job was deleted, but one of its pods still exists and may be running.
  record Lost() implements JobPhase {}

  /// Whether the Job may still start a pod, or have one running.
  default boolean unfinished() {
    return switch (this) {
      case Unfinished _, Failing _, Lost _ -> true;
      case Complete _, Failed _ -> false;
    };
  }
}
