package io.nodewright.engine.internal.shared;

import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.NodeView;
import java.util.List;
import java.util.Set;

/// The taint of `spec.rollout.taintPendingNodes`. Its key names the NodeWright that owns it.
public final class PendingTaint {
  private static final String PREFIX = "nodewright.nvidia.com/pending_";

  private PendingTaint() {}

  public static Taint of(String nodeWright) {
    return new Taint(PREFIX + nodeWright, "", "PreferNoSchedule");
  }

  public static boolean isOn(NodeView node, String nodeWright) {
    return !node.taints().isEmpty() && node.taints().contains(of(nodeWright));
  }

  /// The node's taints whose owner is not among `nodeWrights`.
  public static List<Taint> orphaned(NodeView node, Set<String> nodeWrights) {
    return node.taints().stream()
        .filter(taint -> taint.key().startsWith(PREFIX))
        .filter(taint -> !nodeWrights.contains(taint.key().substring(PREFIX.length())))
        .toList();
  }
}
