package io.nodewright.engine;

import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.util.ArrayList;
import java.util.List;

/// A cordon left by a NodeWright that no longer exists, so no reconcile will release it. The
/// operator reports it but leaves the node cordoned, because it cannot know whether uncordoning is
/// safe.
///
/// @param nodeWright the name in the annotation's key
public record OrphanedCordon(NodeView node, String nodeWright) {

  /// All orphaned cordons in the snapshot, ordered by node.
  public static List<OrphanedCordon> of(FleetSnapshot snapshot) {
    List<OrphanedCordon> orphans = new ArrayList<>();
    for (NodeView node : snapshot.nodes().values()) {
      node.records()
          .forEach(
              (name, record) -> {
                if (new NodeCordon(node, record).held()
                    && !snapshot.nodeWrights().containsKey(name)) {
                  orphans.add(new OrphanedCordon(node, name));
                }
              });
    }
    return orphans;
  }
}
