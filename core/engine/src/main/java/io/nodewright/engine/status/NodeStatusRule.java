package io.nodewright.engine.status;

import io.soabase.recordbuilder.core.RecordBuilder;

/// Derives the status of a node from these inputs. The first rule that applies wins.
///
/// @param unreadable whether its state annotation cannot be parsed
/// @param tainted whether a taint is not tolerated, or a Job or ConfigMap has a name conflict
/// @param timedOut whether a stage has failed permanently, or the drain or a health check has timed
///   out
/// @param policyMissing whether the DeploymentPolicy does not exist
/// @param begun whether the node is in a batch and its work has begun
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record NodeStatusRule(
    boolean unreadable,
    boolean paused,
    boolean complete,
    boolean disabled,
    boolean ignored,
    boolean tainted,
    boolean waitsForOrder,
    boolean timedOut,
    boolean policyMissing,
    boolean begun) {

  public Status status() {
    if (unreadable) {
      return Status.UNKNOWN;
    }
    if (paused) {
      return Status.PAUSED;
    }
    if (complete) {
      return Status.COMPLETE;
    }
    if (disabled) {
      return Status.DISABLED;
    }
    if (ignored) {
      return Status.BLOCKED;
    }
    if (tainted) {
      return timedOut ? Status.ERRORING : Status.BLOCKED; // a taint must not hide a failure
    }
    if (waitsForOrder) {
      return Status.WAITING;
    }
    if (timedOut) {
      return Status.ERRORING;
    }
    if (policyMissing) {
      return Status.UNKNOWN;
    }
    return begun ? Status.IN_PROGRESS : Status.WAITING;
  }
}
