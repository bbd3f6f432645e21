package io.nodewright.engine.estimate;

import java.time.Duration;

/// The estimated remaining time of a rollout, or the reason why there is no estimate.
public sealed interface Estimate {
  /// No node has work left.
  record Finished() implements Estimate {}

  /// There is no basis for an estimate, because no node has completed comparable work.
  record NoHistory() implements Estimate {}

  /// The rollout is waiting for something whose duration cannot be predicted from earlier runs.
  ///
  /// @param cause a clause such as `gpu2 is held (DrainBlocked)`
  record Blocked(String cause) implements Estimate {}

  /// The likely remaining time if nothing fails, including waits for maintenance windows.
  ///
  /// @param maxWindows the upper estimate of how many more maintenance windows the rollout needs; 0
  ///   if no window applies
  /// @param runs how many recorded node runs the range is based on
  /// @param earlierRollouts whether those runs are from earlier rollouts, which widens the range
  /// @param approvals whether a `pauseAt` step is still to come; the wait for its approval is not
  ///   included
  record Range(
      Duration min,
      Duration max,
      int minWindows,
      int maxWindows,
      int runs,
      boolean earlierRollouts,
      boolean approvals)
      implements Estimate {}
}
