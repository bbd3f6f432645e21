package io.nodewright.engine.snapshot;

/// A node's position in the rollout of one package. Scripts read it from `SKYHOOK_NODE_ORDER`.
///
/// @param rollout counts the package's rollouts; positions from earlier ones are obsolete
/// @param number the position; negative after a reset, until the node starts again
public record NodeOrder(String version, int rollout, int number) {

  /// The value that a reset writes, so that the next node to start gets 0.
  ///
  /// @param latestRollout the highest rollout number on any node
  public static NodeOrder reset(int latestRollout) {
    return new NodeOrder("", latestRollout + 1, -1);
  }

  /// Whether the node has a number.
  public boolean assigned() {
    return number >= 0;
  }
}
