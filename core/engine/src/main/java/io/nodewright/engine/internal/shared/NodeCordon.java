package io.nodewright.engine.internal.shared;

import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;

/// What a Node's stored flags say about one NodeWright's cordon.
public record NodeCordon(NodeView node, NodeRecord record) {

  public static NodeCordon of(NodeView node, String nodeWright) {
    return new NodeCordon(node, node.record(nodeWright));
  }

  /// Whether the NodeWright owns a cordon, even if someone has lifted it.
  public boolean held() {
    return record.cordons();
  }

  /// Whether the node is cordoned, by anyone.
  public boolean inEffect() {
    return node.unschedulable();
  }

  /// Whether the start of a stage that needs a drained node is stored, under anyone's cordon.
  public boolean startRecorded() {
    return record.rollout().value().disrupting();
  }

  /// Whether the operator has accepted that someone lifted the cordon.
  public boolean takenBack() {
    return !inEffect() && record.rollout().value().drain().cordon().takenBack();
  }

  public static boolean heldByAny(NodeView node) {
    return node.records().values().stream().anyMatch(NodeRecord::cordons);
  }

  /// Whether any NodeWright owns a cordon, or works under someone else's.
  public static boolean neededByAny(NodeView node) {
    return node.records().values().stream()
        .anyMatch(each -> each.cordons() || each.rollout().value().disrupting());
  }
}
