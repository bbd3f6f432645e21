package io.nodewright.engine.rollout;

/// When nodes start, and in which order: `strategy`, `nodeOrder` and `groupBy` of `spec.rollout`.
///
/// @param rolling whether a node starts as soon as a slot is free, instead of in batches
/// @param leastDisruptive whether nodes go in the order of their workloads, instead of by name
/// @param groupBy the label whose value names a node's group; empty for no groups
public record Scheduling(boolean rolling, boolean leastDisruptive, String groupBy) {
  public static final Scheduling DEFAULTS = new Scheduling(false, false, "");

  /// Whether nodes start in the order of their names.
  public boolean byName() {
    return !leastDisruptive && groupBy.isEmpty();
  }
}
