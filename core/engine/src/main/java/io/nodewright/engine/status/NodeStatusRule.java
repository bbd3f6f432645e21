package io.nodewright.engine.status;

import io.soabase.recordbuilder.core.RecordBuilder;

/// The status of a node: the first rule that applies.
///
/// @param unreadable its record cannot be read
/// @param paused the NodeWright is paused
/// @param complete every package is complete
/// @param disabled the NodeWright is disabled
/// @param ignored the ignore label is on the node
/// @param tainted a taint is not tolerated, or a foreign object holds a name of ours
/// @param waitsForOrder the order gate is closed for it
/// @param timedOut an active package is timed out, or the drain is
/// @param policyMissing the named policy does not exist
/// @param begun it is a member and work has begun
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

  /// The status.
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
