package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.Map;

/// Limits the state stored on a node. Kubernetes allows 256 KiB of annotations, and a larger write
/// would fail forever.
public final class RecordSize {

  /// The most characters that our records on one node may take.
  static final int MOST = 192 * 1024;

  /// Records that an earlier operator wrote can exceed [#MOST] once they are copied.
  private static final int MOST_WITH_COPIES = 224 * 1024;

  private static final int FIXED_PARTS = 160;

  private RecordSize() {}

  /// How far the node's records would be past the bound with one more member; not positive when it
  /// fits.
  ///
  /// @param node as stored
  /// @param entries the record as it will be without that member
  public static int excess(
      NodeContext node, Map<PackageRef, PackageRecord> entries, PackageRecord more) {
    int grown =
        entries.entrySet().stream()
            .filter(entry -> !node.entries().containsKey(entry.getKey()))
            .mapToInt(entry -> of(entry.getValue()))
            .sum();
    // Each record is also in `managed_<nw>`.
    return stored(node) + 2 * (grown + of(more)) - MOST;
  }

  /// Whether the node has room for this content of `managed_<nw>`.
  public static boolean fits(NodeContext node, NodeState.Known managed) {
    int size = managed.entries().values().stream().mapToInt(RecordSize::of).sum();
    return stored(node) - node.record().managed().text().length() + size <= MOST_WITH_COPIES;
  }

  private static int stored(NodeContext node) {
    return node.node().records().values().stream()
        .mapToInt(
            each ->
                each.stateText().length()
                    + each.managed().text().length()
                    + each.rollout().text().length())
        .sum();
  }

  private static int of(PackageRecord record) {
    PackageRef ref = record.ref();
    return FIXED_PARTS
        + 2 * (ref.name().length() + ref.version().length())
        + record.image().length()
        + record.containerSha().length()
        + record.configDigest().length();
  }
}
