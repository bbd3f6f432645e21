package io.nodewright.engine.estimate;

import java.time.Duration;

/// How long a rollout still needs, or why that cannot be said.
public sealed interface Estimate {
  /// No node has work left.
  record Finished() implements Estimate {}

  /// No node has completed comparable work.
  record NoHistory() implements Estimate {}

  /// The end depends on something that the history cannot predict.
  ///
  /// @param cause a clause such as `gpu2 is held (DrainBlocked)`
  record Blocked(String cause) implements Estimate {}

  /// The likely time left if nothing fails, including waits for windows.
  ///
  /// @param maxWindows the most maintenance windows in which nodes have yet to start; 0 for none
  /// @param runs how many recorded runs the range is based on
  /// @param earlierRollouts whether those runs are from earlier rollouts, which widens the range
  /// @param approvals whether a `pauseAt` step lies ahead; its wait is not included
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
