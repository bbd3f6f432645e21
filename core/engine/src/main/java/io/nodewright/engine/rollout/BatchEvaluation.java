package io.nodewright.engine.rollout;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Scores a finished batch against the compartment's thresholds.
record BatchEvaluation(BatchState state, List<BatchNews> events) {

  /// The outcomes of the nodes in a batch and in its compartment.
  ///
  /// @param members the size of the batch, of which `complete`, `failed` and `blocked` are parts
  /// @param progress the percentage of the compartment's nodes that are complete or failed
  record Counts(
      int members,
      int complete,
      int failed,
      int blocked,
      int population,
      int failedInCompartment,
      int progress) {

    /// Whether the batch has finished: every member has an outcome, and at least one is complete or
    /// failed.
    boolean finished() {
      return complete + failed > 0 && complete + failed + blocked == members;
    }
  }

  /// Scores the batch if it has finished. Otherwise the state is unchanged.
  static BatchEvaluation of(CompartmentSpec spec, BatchState state, Counts counts) {
    if (!counts.finished() || !spec.hasBatches()) {
      return new BatchEvaluation(state, List.of());
    }
    Strategy.Thresholds limits = Strategy.Thresholds.of(spec.strategy());
    int score = counts.complete() * 100 / (counts.complete() + counts.failed());
    boolean passed = score >= limits.batchThreshold();
    int streak = passed ? 0 : state.consecutiveFailures() + 1;
    boolean stops =
        !passed
            && limits.failureThreshold() > 0
            && streak >= limits.failureThreshold()
            && counts.progress() < limits.safetyLimit();
    List<BatchNews> events = new ArrayList<>();
    events.add(
        new BatchNews.Evaluated(
            spec.name(),
            state.currentBatch(),
            counts.complete(),
            counts.failed(),
            counts.blocked(),
            score,
            limits.batchThreshold()));
    if (stops) {
      events.add(
          new BatchNews.Stopped(
              spec.name(), streak, counts.failedInCompartment(), counts.population()));
    }
    return new BatchEvaluation(
        new BatchState(
            state.currentBatch() + 1,
            streak,
            state.completedNodes() + counts.complete(),
            state.failedNodes() + counts.failed(),
            size(spec.strategy(), state, counts.members()),
            !passed,
            state.shouldStop() || stops,
            new TreeSet<>()),
        events);
  }

  /// The size from which the next batch grows. For the first batch it is capped at `initialBatch`,
  /// because after a reset that batch includes all nodes that were already running, however many.
  private static int size(Strategy strategy, BatchState state, int members) {
    if (state.lastBatchSize() > 0) {
      return members;
    }
    return switch (strategy) {
      case Strategy.None _ -> members;
      case Strategy.Fixed(int initial, var _) -> Math.min(members, initial);
      case Strategy.Linear(int initial, int _, var _) -> Math.min(members, initial);
      case Strategy.Exponential(int initial, int _, var _) -> Math.min(members, initial);
    };
  }
}
