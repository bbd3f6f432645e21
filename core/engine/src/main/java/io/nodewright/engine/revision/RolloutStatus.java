package io.nodewright.engine.revision;

/// The `status.rollout` of a NodeWright.
///
/// @param revision the number of the revision in effect; 0 if unknown
/// @param pendingApproval the [Approval] that the rollout waits for, as text; otherwise empty
public record RolloutStatus(long revision, String revisionId, String pendingApproval) {
  public static final RolloutStatus NONE = new RolloutStatus(0, "", "");

  /// The condition that is true while a `pauseAt` step needs approval.
  public static final String AWAITING_APPROVAL = "AwaitingApproval";

  /// The reason of [#AWAITING_APPROVAL] while the canaries do not show that the change works.
  public static final String CANARY_UNHEALTHY = "CanaryUnhealthy";

  /// The condition that is true from a rollback by `onFailure` until `spec.packages` changes.
  public static final String ROLLED_BACK = "RolledBack";

  /// The condition that is true while failures keep further nodes from starting.
  public static final String STOPPED = "RolloutStopped";
}
