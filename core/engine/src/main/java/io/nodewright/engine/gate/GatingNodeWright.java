package io.nodewright.engine.gate;

/// A NodeWright with `runtimeRequired` that selects a node, reduced to the fields that the node's
/// taint depends on.
///
/// @param complete whether all of its packages are complete on this node
/// @param rebooted whether the node was rebooted and the packages must be reapplied
public record GatingNodeWright(
    String name,
    boolean autoTaints,
    boolean cordonAfter,
    boolean paused,
    boolean disabled,
    boolean deleting,
    boolean complete,
    boolean rebooted) {

  /// Whether new nodes are tainted for this NodeWright, which happens even while it is paused.
  boolean taintsNewNodes() {
    return autoTaints && !disabled && !deleting;
  }

  /// Whether this NodeWright still needs the taint. True throughout its deletion, because deleting
  /// a NodeWright does not make the node ready for workloads.
  boolean keepsTaint() {
    return !complete || rebooted || paused || deleting;
  }
}
