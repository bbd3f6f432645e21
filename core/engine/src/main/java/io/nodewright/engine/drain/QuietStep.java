package io.nodewright.engine.drain;

import java.util.List;

/// A node's progress towards being "quiet", or ready for an interrupt: cordoned, free of protected
/// pods, and drained. Each step starts only once the previous one is observed in the cluster.
public sealed interface QuietStep {

  /// The cordon, or this NodeWright's cordon annotation, is not stored yet.
  record Cordons(CordonStep step) implements QuietStep {}

  /// The node's pods have not been listed yet, so the node must not be assumed to be empty.
  record Unseen() implements QuietStep {}

  /// The node runs an operator pod, so the drain waits for a fallback replica of the operator.
  record AwaitsFallbackReplica() implements QuietStep {}

  /// Protected pods are still running on the node.
  record Held(List<PodRef> by) implements QuietStep {
    public Held {
      by = List.copyOf(by);
    }
  }

  /// The drain is in progress, so `step` is never [DrainStep.Drained].
  record Drains(DrainStep step) implements QuietStep {}

  /// The node is cordoned and drained.
  ///
  /// @param foreign whether someone other than the operator cordoned it
  record Quiet(boolean foreign) implements QuietStep {}
}
