package io.nodewright.engine.internal.admission;

import io.nodewright.engine.rollout.BatchState;

/// One condition for starting a compartment's next batch. Nodes already in a batch continue.
@FunctionalInterface
public interface BatchCheck {

  /// Called before a batch starts, and again to explain why nodes wait. Any hold stops the next
  /// batch, whatever its [Admission.Effect].
  ///
  /// @param batch the compartment's state after its last batch was evaluated
  Admission check(String compartment, BatchState batch);
}
