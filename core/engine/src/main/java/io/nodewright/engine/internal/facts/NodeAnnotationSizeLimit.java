package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.ReplacedRecords;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/// Limits the state stored on a node. Kubernetes allows 256 KiB of annotations, and a write that
/// exceeds this would fail on every retry.
public final class NodeAnnotationSizeLimit {

  public static final String REMEDY =
      "clear packages that are no longer in the spec with kubectl nodewright reset"
          + " --package, or use fewer packages";

  /// The maximum total length of our annotations on one node, in characters.
  static final int MAX_CHARS = 192 * 1024;

  /// The higher limit for writing the backup annotation `managed_<name>`. Records written by an
  /// earlier version of the operator may exceed [#MAX_CHARS] once the backup duplicates them.
  private static final int MAX_CHARS_WITH_COPIES = 224 * 1024;

  /// The limit for storing inspection results. It is above [#MAX_CHARS], so that a package whose
  /// record just fits can still be inspected.
  private static final int MAX_CHARS_WITH_RESULTS = 208 * 1024;

  /// Above this size, inspection results are stored without their messages, to leave room for
  /// package records.
  private static final int MAX_CHARS_WITH_MESSAGES = 128 * 1024;

  private static final int MAX_BYTES_PER_CHARACTER = 4;

  /// The estimated characters of an inspection result without its message, including either two
  /// image digests or the repair history.
  private static final int RESULT_PARTS = 340;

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
    // Count each record twice, because `managed_<name>` has a copy.
    return stored(node) + 2 * (grown + of(more)) - MAX_CHARS;
  }

  /// Whether the node has room for this content of `managed_<name>`.
  public static boolean fits(NodeContext node, NodeState.Known managed) {
    int size = managed.entries().values().stream().mapToInt(NodeAnnotationSizeLimit::of).sum();
    return stored(node) - node.record().managed().text().length() + size <= MAX_CHARS_WITH_COPIES;
  }

  /// Whether the node has room for a third copy of these records. The same patch may add package
  /// records up to [#MAX_CHARS], so the copy has a limit of its own too.
  public static boolean fits(NodeContext node, ReplacedRecords replaced) {
    int size =
        replaced.started().size() * FIXED_PARTS
            + replaced.records().stream().mapToInt(NodeAnnotationSizeLimit::of).sum();
    return size <= MAX_CHARS_WITH_COPIES - MAX_CHARS && stored(node) + size <= MAX_CHARS;
  }

  /// Whether the node has room for the result of an inspection.
  public static boolean fitsResult(NodeContext node, Inspection kind, PackageSpec spec) {
    if (node.inspections(spec).latest(kind).present()) {
      return true;
    }
    // Rechecks run one at a time. Other inspections run in parallel, so reserve room for the
    // results of all packages.
    Collection<PackageSpec> inspected =
        kind == Inspection.RECHECK ? List.of(spec) : node.packages().values();
    String agent = node.context().settings().agentImage();
    int size =
        inspected.stream()
            .filter(each -> !node.inspections(each).latest(kind).present())
            .mapToInt(
                each ->
                    RESULT_PARTS
                        + each.ref().key().length()
                        + each.pulledImage().length()
                        + each.agentImage(agent).length())
            .sum();
    return stored(node) + size <= MAX_CHARS_WITH_RESULTS;
  }

  /// How many more characters of inspection output the node can store.
  public static int roomForMessages(NodeContext node) {
    return Math.max(0, MAX_CHARS_WITH_MESSAGES - stored(node)) / MAX_BYTES_PER_CHARACTER;
  }

  /// The current size of our large annotations. Only `rollout_<name>` is measured in UTF-8 bytes,
  /// because only its inspection output can be non-ASCII.
  private static int stored(NodeContext node) {
    return node.node().records().values().stream()
        .mapToInt(
            each ->
                each.stateText().length()
                    + each.managed().text().length()
                    + utf8Length(each.rollout().text()))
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

  private static int utf8Length(String text) {
    return text.codePoints().map(c -> c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4).sum();
  }
}
