package io.nodewright.engine.internal.shared;

/// Where a node is in the work for which one NodeWright takes it out of service. It is derived in
/// each reconcile, and never stored.
public enum NodePhase {
  /// The NodeWright neither has a cordon on the node, nor works under someone else's.
  IN_SERVICE,
  /// The node is cordoned, and no stage has changed its host since.
  DRAINING,
  /// A stage has begun under the cordon, and more work is to come.
  CHANGING,
  /// A stage has failed under the cordon, and no Job is retrying it.
  FAILED,
  /// No work is left, and the node has yet to pass the checks of `uncordon: AfterHealthy`.
  VERIFYING,
  /// No work or check is left. For a deselected node, that is so once its running Job has ended.
  FINISHED,
  /// Someone has lifted a cordon that the operator does not restore.
  TAKEN_BACK
}
