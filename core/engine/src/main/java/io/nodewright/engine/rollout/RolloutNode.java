package io.nodewright.engine.rollout;

import java.util.SortedMap;

/// A node in scope, as far as batches look at it.
///
/// @param labels of the node
/// @param outcome how it ended, if it did
/// @param eligible whether it may run stages but for membership
/// @param work what of the NodeWright works on it
/// @param disruption what counts against the budget
public record RolloutNode(
    SortedMap<String, String> labels,
    Outcome outcome,
    boolean eligible,
    Work work,
    Disruption disruption) {

  /// A node that needs no cordon.
  public RolloutNode(
      SortedMap<String, String> labels, Outcome outcome, boolean eligible, Work work) {
    this(labels, outcome, eligible, work, new Disruption(Disruption.Cordon.NONE, work == Work.JOB));
  }

  /// How a node ended its part of a batch.
  public enum Outcome {
    NONE,
    COMPLETE,
    ERRORING,
    BLOCKED
  }

  /// What works on a node.
  public enum Work {
    NONE,
    /// An unfinished Job.
    JOB,
    /// Only a Pod whose Job was taken away, or that is gone as well and is still seen: nobody can
    /// tell. It makes no member, and nobody else begins beside it.
    STRAY_POD
  }

  /// Whether others have to wait for it, though it is no member.
  boolean strays() {
    return eligible && work == Work.STRAY_POD;
  }

  /// Whether it stays in its batch when other nodes are admitted.
  boolean keepsPlace() {
    return switch (outcome) {
      case COMPLETE, ERRORING -> true;
      case NONE -> eligible || disruption.holdsSlot();
      case BLOCKED -> disruption.holdsSlot();
    };
  }

  /// Whether it is a running member once it is a member.
  boolean runs() {
    return eligible && outcome == Outcome.NONE;
  }

  /// Whether its batch has to wait for it. The Job of a tainted node still has a result to score.
  boolean keepsBatchOpen() {
    return runs() || (outcome == Outcome.BLOCKED && disruption.job());
  }
}
