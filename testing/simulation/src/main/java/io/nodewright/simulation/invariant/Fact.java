package io.nodewright.simulation.invariant;

/// A condition of the cluster state whose history [ClusterState] tracks. Names that do not apply to
/// it are empty.
record Fact(Type what, String nodeWright, String name, String node) {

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

  static Fact paused(String nodeWright) {
    return new Fact(Type.PAUSED, nodeWright, "", "");
  }

  static Fact disabled(String nodeWright) {
    return new Fact(Type.DISABLED, nodeWright, "", "");
  }

  static Fact ignored(String node) {
    return new Fact(Type.IGNORED, "", "", node);
  }

  static Fact tainted(String node) {
    return new Fact(Type.TAINTED, "", "", node);
  }

  static Fact lost(String node) {
    return new Fact(Type.LOST, "", "", node);
  }

  static Fact awaitsAutoTaint(String node) {
    return new Fact(Type.HELD_OUT, "", "", node);
  }

  static Fact unreadable(String nodeWright, String node) {
    return new Fact(Type.UNREADABLE, nodeWright, "", node);
  }

  static Fact incomplete(String nodeWright, String node) {
    return new Fact(Type.INCOMPLETE, nodeWright, "", node);
  }

  static Fact holdsBack(String nodeWright, String node) {
    return new Fact(Type.HOLDS_BACK, nodeWright, "", node);
  }

  static Fact notDone(String nodeWright, String name, String node) {
    return new Fact(Type.NOT_DONE, nodeWright, name, node);
  }

  static Fact taken(String jobName) {
    return new Fact(Type.TAKEN, "", jobName, "");
  }
}
