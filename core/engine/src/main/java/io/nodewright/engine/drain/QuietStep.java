package io.nodewright.engine.drain;

import java.util.List;

/// A node's progress towards being ready for an interrupt: cordoned, free of protected pods, and
/// drained. Each step starts only once the previous one has been observed in the cluster.
public sealed interface QuietStep {

  /// The cordon, or this NodeWright's cordon annotation, is not stored yet.
  record Cordons(CordonStep step) implements QuietStep {}

  /// The node's pods have not been listed yet, so it must not be assumed to be empty.
  record Unseen() implements QuietStep {}

  /// The node hosts the operator, and needs a fallback replica before it is drained.
  record AwaitsFallback() implements QuietStep {}

  /// Protected pods are still running on the node.
  record Held(List<PodRef> by) implements QuietStep {
    public Held {
      by = List.copyOf(by);
    }
  }

  /// The drain is in progress.
  ///
  /// @param step never [DrainStep.Drained]
  record Drains(DrainStep step) implements QuietStep {}

  /// The node is cordoned and drained.
  ///
  /// @param foreign whether someone else owns the cordon
  record Quiet(boolean foreign) implements QuietStep {}
}
