package io.nodewright.engine.snapshot;

/// A node's `SKYHOOK_NODE_ORDER` for one package.
///
/// @param rollout counts the package's rollouts; only numbers of the latest one are in use
/// @param number negative if a reset has ended the earlier rollouts and the node has not started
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
