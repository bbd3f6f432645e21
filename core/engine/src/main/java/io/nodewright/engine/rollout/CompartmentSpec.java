package io.nodewright.engine.rollout;

/// A group of nodes with its own batches.
///
/// @param name unique within its DeploymentPolicy; [#DEFAULT] for the remaining nodes
/// @param selector ignored for the default compartment
public record CompartmentSpec(
    String name, LabelSelector selector, Budget budget, Strategy strategy) {

  /// The name of the compartment for nodes that no other one selects.
  public static final String DEFAULT = "__default__";

  /// Whether the compartment has a strategy, and so keeps a [BatchState].
  public boolean hasBatches() {
    return !(strategy instanceof Strategy.None);
  }
}
