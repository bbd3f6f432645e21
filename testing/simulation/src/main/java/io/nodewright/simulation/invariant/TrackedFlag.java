package io.nodewright.simulation.invariant;

/// A boolean property, such as "this node is ignored", whose history [ClusterState] tracks. It is
/// not a Kubernetes condition. String fields that do not apply to its [Type] are empty.
record TrackedFlag(Type what, String nodeWright, String name, String node) {

  enum Type {
    /// The NodeWright has the `pause` annotation.
    PAUSED,
    /// The NodeWright has the `disable` annotation.
    DISABLED,
    /// The NodeWright is rolling back, or has rolled back.
    ROLLING_BACK,

    /// The node has the ignore label.
    IGNORED,
    /// The node has a taint that the operator does not tolerate by default.
    TAINTED,
    /// The node has the `not-ready` or `unreachable` taint.
    LOST,
    /// The node is new and awaits the runtime-required taint, so no NodeWright may work on it yet.
    HELD_OUT,
    /// The node's state annotation for the NodeWright is unreadable.
    UNREADABLE,
    /// The NodeWright selects the node, and the node is not complete for it.
    INCOMPLETE,
    /// The NodeWright selects the node, and later NodeWrights must wait for it there.
    HOLDS_BACK,
    ONLY_REPAIRS,
    AWAITS_UPDATES,
    /// The package is not done on the node.
    NOT_DONE,
    /// An unrelated Job has the name that one of the operator's Jobs needs.
    TAKEN
  }

  static TrackedFlag paused(String nodeWright) {
    return new TrackedFlag(Type.PAUSED, nodeWright, "", "");
  }

  static TrackedFlag disabled(String nodeWright) {
    return new TrackedFlag(Type.DISABLED, nodeWright, "", "");
  }

  static TrackedFlag rollingBack(String nodeWright) {
    return new TrackedFlag(Type.ROLLING_BACK, nodeWright, "", "");
  }

  static TrackedFlag ignored(String node) {
    return new TrackedFlag(Type.IGNORED, "", "", node);
  }

  static TrackedFlag tainted(String node) {
    return new TrackedFlag(Type.TAINTED, "", "", node);
  }

  static TrackedFlag lost(String node) {
    return new TrackedFlag(Type.LOST, "", "", node);
  }

  static TrackedFlag awaitsAutoTaint(String node) {
    return new TrackedFlag(Type.HELD_OUT, "", "", node);
  }

  static TrackedFlag unreadable(String nodeWright, String node) {
    return new TrackedFlag(Type.UNREADABLE, nodeWright, "", node);
  }

  static TrackedFlag incomplete(String nodeWright, String node) {
    return new TrackedFlag(Type.INCOMPLETE, nodeWright, "", node);
  }

  /// The node has nothing left to run but repairs.
  static TrackedFlag onlyRepairs(String nodeWright, String node) {
    return new TrackedFlag(Type.ONLY_REPAIRS, nodeWright, "", node);
  }

  /// Those repairs are routine, and have not started.
  static TrackedFlag awaitsUpdates(String nodeWright, String node) {
    return new TrackedFlag(Type.AWAITS_UPDATES, nodeWright, "", node);
  }

  static TrackedFlag holdsBack(String nodeWright, String node) {
    return new TrackedFlag(Type.HOLDS_BACK, nodeWright, "", node);
  }

  static TrackedFlag notDone(String nodeWright, String name, String node) {
    return new TrackedFlag(Type.NOT_DONE, nodeWright, name, node);
  }

  static TrackedFlag taken(String jobName) {
    return new TrackedFlag(Type.TAKEN, "", jobName, "");
  }
}
