package io.nodewright.engine.rollout;

/// Computes the size of a compartment's next batch.
public final class BatchGrowth {

  private BatchGrowth() {}

  /// The size according to the strategy. The caller limits it to the nodes that are waiting.
  ///
  /// @param ceiling the budget as a number of nodes
  /// @param progressPercent the percentage of the compartment's nodes that are complete or failed
  /// @param population the number of nodes in the compartment
  /// @return 1 or more
  public static int nextSize(
      Strategy strategy, int ceiling, BatchState state, int progressPercent, int population) {
    boolean first = state.lastBatchSize() == 0;
    int last = state.lastBatchSize();
    long size =
        switch (strategy) {
          case Strategy.None _ -> ceiling;
          case Strategy.Fixed(int initial, var _) -> initial;
          case Strategy.Linear(int initial, int delta, var limits) ->
              first
                  ? initial
                  : shrinks(state, progressPercent, limits) ? last - delta : (long) last + delta;
          case Strategy.Exponential(int initial, int factor, var limits) ->
              first
                  ? initial
                  : shrinks(state, progressPercent, limits)
                      ? last / factor
                      : Math.min((long) last * factor, population);
        };
    return Math.clamp(size, 1, Integer.MAX_VALUE);
  }

  private static boolean shrinks(
      BatchState state, int progressPercent, Strategy.Thresholds limits) {
    return state.lastBatchFailed() && progressPercent < limits.safetyLimit();
  }
}
