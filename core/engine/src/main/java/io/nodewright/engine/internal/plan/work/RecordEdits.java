package io.nodewright.engine.internal.plan.work;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.facts.NodeAnnotationSizeLimit;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.PackageRecordBackup;
import io.nodewright.engine.lifecycle.CurrentRecords;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Turns a node's current package records into edits of `nodeState_<name>` and `managed_<name>`.
final class RecordEdits {

  private RecordEdits() {}

  /// Returns `current` without the records of uninstalls that have not started. Such a record is
  /// derived from `managed_<name>` after a reset, and storing it would start the uninstall.
  static SortedMap<PackageRef, PackageRecord> withoutUnstarted(
      NodeContext node, SortedMap<PackageRef, PackageRecord> current) {
    if (current.values().stream().noneMatch(entry -> unstarted(node, entry))) {
      return current;
    }
    SortedMap<PackageRef, PackageRecord> started = new TreeMap<>(current);
    started.values().removeIf(entry -> unstarted(node, entry));
    return started;
  }

  private static boolean unstarted(NodeContext node, PackageRecord entry) {
    return entry.stage() == Stage.UNINSTALL
        && !node.record().entries().containsKey(entry.ref())
        && entry.equals(node.entries().get(entry.ref()));
  }

  /// The saved copies from `managed_<name>` for packages without a stored record.
  private static List<PackageRecord> cleared(NodeContext node) {
    List<PackageRecord> cleared = new ArrayList<>(node.cleared().values());
    for (PackageRecord entry : node.entries().values()) {
      if (unstarted(node, entry)) {
        Optional.ofNullable(node.record().managedEntries().get(entry.ref()))
            .ifPresent(cleared::add);
      }
    }
    return cleared;
  }

  /// The edit that writes `current` to `nodeState_<name>`; empty if nothing changes.
  @SuppressWarnings("ReferenceEquality") // records that no rule changed are the stored map itself
  static Optional<NodeEdit> state(NodeContext node, SortedMap<PackageRef, PackageRecord> current) {
    SortedMap<PackageRef, PackageRecord> stored = node.record().entries();
    if (current == stored) {
      return Optional.empty();
    }
    SortedMap<PackageRef, PackageRecord> put = new TreeMap<>(current);
    put.values().removeIf(entry -> entry.equals(stored.get(entry.ref())));
    SortedSet<PackageRef> remove = new TreeSet<>();
    for (PackageRecord entry : stored.values()) {
      if (!current.containsKey(entry.ref()) && !staysAsHistory(entry, node, current)) {
        remove.add(entry.ref());
      }
    }
    return put.isEmpty() && remove.isEmpty()
        ? Optional.empty()
        : Optional.of(new NodeEdit.PutRecords(put, remove));
  }

  /// Whether to keep the record of a replaced version. As in NVIDIA NodeWright, it stays until an
  /// upgrade succeeds, and it stays after a downgrade. If that version never completed, its record
  /// is dropped, because other tools would report it as failing.
  private static boolean staysAsHistory(
      PackageRecord entry, NodeContext node, SortedMap<PackageRef, PackageRecord> current) {
    String name = entry.ref().name();
    boolean abandoned =
        node.entries().containsKey(entry.ref())
            && (entry.state() != StageState.COMPLETE || entry.inUninstallCycle());
    return CurrentRecords.named(current, name)
        .map(now -> now.sequence() > 0 && !abandoned)
        .orElseGet(() -> CurrentRecords.named(node.entries(), name).isEmpty());
  }

  /// The edit that updates `managed_<name>` to match `current`; empty if nothing changes.
  ///
  /// @param create whether to write the annotation even if it is empty
  static Optional<NodeEdit> managed(
      NodeContext node, SortedMap<PackageRef, PackageRecord> current, boolean create) {
    ParsedAnnotation<NodeState> stored = node.record().managed();
    NodeState.Known wanted =
        node.unreadable().isPresent()
            ? new NodeState.Known(node.record().managedEntries())
            : PackageRecordBackup.of(current.values(), cleared(node));
    if (stored.present()
        ? wanted.equals(stored.value())
        : (wanted.entries().isEmpty() && !create)) {
      return Optional.empty();
    }
    NodeState.Known fitting =
        NodeAnnotationSizeLimit.fits(node, wanted) ? wanted : new NodeState.Known(new TreeMap<>());
    return stored.present() && fitting.equals(stored.value())
        ? Optional.empty()
        : Optional.of(new NodeEdit.PutPackageRecordBackup(fitting));
  }
}
