package io.nodewright.simulation.invariant;

/// A boolean property, such as "this node is ignored", whose history [ClusterState] tracks. It is
/// not a Kubernetes condition. String fields that do not apply to its [Type] are empty.
record TrackedCondition(Type what, String nodeWright, String name, String node) {

  enum Type {
    /// The NodeWright has the `pause` annotation.
    PAUSED,
    /// The NodeWright has the `disable` annotation.
    DISABLED,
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
    /// The package is not done on the node.
    NOT_DONE,
    /// An unrelated Job has the name that one of the operator's Jobs needs.
    TAKEN
  }

  static TrackedCondition paused(String nodeWright) {
    return new TrackedCondition(Type.PAUSED, nodeWright, "", "");
  }

  static TrackedCondition disabled(String nodeWright) {
    return new TrackedCondition(Type.DISABLED, nodeWright, "", "");
  }

  static TrackedCondition ignored(String node) {
    return new TrackedCondition(Type.IGNORED, "", "", node);
  }

  static TrackedCondition tainted(String node) {
    return new TrackedCondition(Type.TAINTED, "", "", node);
  }

  static TrackedCondition lost(String node) {
    return new TrackedCondition(Type.LOST, "", "", node);
  }

  static TrackedCondition awaitsAutoTaint(String node) {
    return new TrackedCondition(Type.HELD_OUT, "", "", node);
  }

  static TrackedCondition unreadable(String nodeWright, String node) {
    return new TrackedCondition(Type.UNREADABLE, nodeWright, "", node);
  }

  static TrackedCondition incomplete(String nodeWright, String node) {
    return new TrackedCondition(Type.INCOMPLETE, nodeWright, "", node);
  }

  static TrackedCondition holdsBack(String nodeWright, String node) {
    return new TrackedCondition(Type.HOLDS_BACK, nodeWright, "", node);
  }

  static TrackedCondition notDone(String nodeWright, String name, String node) {
    return new TrackedCondition(Type.NOT_DONE, nodeWright, name, node);
  }

  static TrackedCondition taken(String jobName) {
    return new TrackedCondition(Type.TAKEN, "", jobName, "");
  }
}
