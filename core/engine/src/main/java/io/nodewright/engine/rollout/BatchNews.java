package io.nodewright.engine.rollout;

import java.util.List;

/// Something that happened to a compartment's batches, to be reported once as a Kubernetes event.
public sealed interface BatchNews {

  /// These nodes joined the batch numbered `batch`.
  record Started(String compartment, int batch, List<String> nodes) implements BatchNews {
    public Started {
      nodes = List.copyOf(nodes);
    }
  }

  /// A batch has finished and was scored.
  ///
  /// @param score complete nodes as a percentage of the complete and failed ones
  /// @param threshold the `batchThreshold`, in percent
  record Evaluated(
      String compartment,
      int batch,
      int complete,
      int failed,
      int blocked,
      int score,
      int threshold)
      implements BatchNews {
    public boolean passed() {
      return score >= threshold;
    }
  }

  /// A compartment has reached its `failureThreshold` and stopped.
  ///
  /// @param failedNodes the compartment's erroring nodes
  /// @param population the number of nodes in the compartment
  record Stopped(String compartment, int failedBatches, int failedNodes, int population)
      implements BatchNews {}

  /// A compartment that had batch state was removed from the policy.
  record Removed(String compartment) implements BatchNews {}
}
