package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.Map;

/// Limits the state stored on a node. Kubernetes allows 256 KiB of annotations, and a write that
/// exceeds this would fail on every retry.
public final class NodeAnnotationSizeLimit {

  /// The maximum total length of our annotations on one node, in characters.
  static final int MAX_CHARS = 192 * 1024;

  /// The higher limit for writing the backup annotation `managed_<nw>`. Records written by an
  /// earlier version of the operator may exceed [#MAX_CHARS] once the backup duplicates them.
  private static final int MAX_CHARS_WITH_COPIES = 224 * 1024;

  private static final int FIXED_PARTS = 160;

  private NodeAnnotationSizeLimit() {}

  /// By how many characters the node's annotations would exceed the limit if `more` were added;
  /// zero or negative if it fits.
  ///
  /// @param entries the package records after this reconcile, without `more`
  public static int excess(
      NodeContext node, Map<PackageRef, PackageRecord> entries, PackageRecord more) {
    int grown =
        entries.entrySet().stream()
            .filter(entry -> !node.entries().containsKey(entry.getKey()))
            .mapToInt(entry -> of(entry.getValue()))
            .sum();
    // Count each record twice, because `managed_<nw>` has a copy.
    return stored(node) + 2 * (grown + of(more)) - MAX_CHARS;
  }

  /// Whether the node has room for this content of `managed_<nw>`.
  public static boolean fits(NodeContext node, NodeState.Known managed) {
    int size = managed.entries().values().stream().mapToInt(NodeAnnotationSizeLimit::of).sum();
    return stored(node) - node.record().managed().text().length() + size <= MAX_CHARS_WITH_COPIES;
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
