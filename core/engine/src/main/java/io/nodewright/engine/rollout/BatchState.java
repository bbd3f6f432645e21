package io.nodewright.engine.rollout;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/// A compartment's batch state, which is stored in the status.
///
/// @param currentBatch the number of the running or next batch, from 1; 0 in [#NONE]
/// @param completedNodes the total over all evaluated batches
/// @param failedNodes the total over all evaluated batches
/// @param lastBatchSize the size of the last evaluated batch; 0 if there is none
public record BatchState(
    int currentBatch,
    int consecutiveFailures,
    int completedNodes,
    int failedNodes,
    int lastBatchSize,
    boolean lastBatchFailed,
    boolean shouldStop,
    SortedSet<String> currentBatchNodes) {

  /// The state of a compartment without a strategy, which tracks no batches.
  public static final BatchState NONE =
      new BatchState(0, 0, 0, 0, 0, false, false, Collections.emptySortedSet());

  /// The state before the first batch, and after a reset.
  public static final BatchState FIRST =
      new BatchState(1, 0, 0, 0, 0, false, false, Collections.emptySortedSet());

  public BatchState {
    currentBatchNodes =
        currentBatchNodes.isEmpty()
            ? Collections.emptySortedSet()
            : Collections.unmodifiableSortedSet(new TreeSet<>(currentBatchNodes));
  }

  /// A copy with other [#currentBatchNodes].
  public BatchState withMembers(SortedSet<String> members) {
    return new BatchState(
        currentBatch,
        consecutiveFailures,
        completedNodes,
        failedNodes,
        lastBatchSize,
        lastBatchFailed,
        shouldStop,
        members);
  }
}
