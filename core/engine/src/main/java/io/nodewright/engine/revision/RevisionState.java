package io.nodewright.engine.revision;

import java.time.Instant;

/// The latest rollout of a revision. A revision is rolled out again when a NodeWright returns to
/// it.
///
/// @param sequence orders the rollouts of all revisions of a NodeWright, from 1
/// @param ended [Instant#EPOCH] while it is in progress
/// @param nodes once it has ended, how many nodes it reached
/// @param failedNodes how many of those failed
/// @param completed the `sequence` with which the revision last completed; 0 if it never did, or
///   was rolled back since
/// @param baseline as a rollback, this rollout undoes the revisions with a higher `sequence`
/// @param approved the last `pauseAt` step that was approved; empty for none
/// @param cause why the operator rolled it back; otherwise empty
/// @param refusal why `StartRefused` holds the rollout; otherwise empty
/// @param refusalGeneration the generation of the NodeWright that `refusal` holds
public record RevisionState(
    int sequence,
    Instant started,
    Instant ended,
    Result result,
    int nodes,
    int failedNodes,
    int completed,
    int baseline,
    String approved,
    String cause,
    AttemptLog attempts,
    RolloutSelector selector,
    String refusal,
    long refusalGeneration) {

  /// A rollout that no refused start holds.
  public RevisionState(
      int sequence,
      Instant started,
      Instant ended,
      Result result,
      int nodes,
      int failedNodes,
      int completed,
      int baseline,
      String approved,
      String cause,
      AttemptLog attempts,
      RolloutSelector selector) {
    this(
        sequence,
        started,
        ended,
        result,
        nodes,
        failedNodes,
        completed,
        baseline,
        approved,
        cause,
        attempts,
        selector,
        "",
        0);
  }

  /// A rollout to all nodes, without open attempts.
  public RevisionState(
      int sequence,
      Instant started,
      Instant ended,
      Result result,
      int nodes,
      int failedNodes,
      int completed,
      int baseline,
      String approved,
      String cause) {
    this(
        sequence,
        started,
        ended,
        result,
        nodes,
        failedNodes,
        completed,
        baseline,
        approved,
        cause,
        AttemptLog.NONE,
        RolloutSelector.ALL_NODES);
  }

  /// The state of a revision that has not been rolled out.
  public static final RevisionState NONE =
      new RevisionState(0, Instant.EPOCH, Instant.EPOCH, Result.SUPERSEDED, 0, 0, 0, 0, "", "");

  /// How a rollout ended.
  public enum Result {
    PROGRESSING("Progressing"),
    COMPLETE("Complete"),
    /// The spec changed before the rollout completed.
    SUPERSEDED("Superseded"),
    ROLLED_BACK("RolledBack");

    private final String word;

    Result(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  public RevisionStateBuilder toBuilder() {
    return RevisionStateBuilder.builder(this);
  }
}
