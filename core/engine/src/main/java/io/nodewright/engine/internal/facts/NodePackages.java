package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.CurrentRecords;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.snapshot.NodeRecord;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The installed and desired state of a NodeWright's packages on one node. The planning rules read
/// this instead of the annotations, so they never see the records of superseded versions.
///
/// @param entries the current record of each package, which may differ from the stored one
/// @param cleared the [PackageRecordBackup] copies of deleted records, keyed by package name
/// @param specs the desired state, keyed by package name, with the ConfigMap's data and, for an
///   uninstall, the installed version
/// @param changedKeys for each package in `cleared`, the changed config keys that still need an
///   interrupt
/// @param settled whether nothing is left to run now; a `configMap` edit may still be held back
/// @param complete whether the host matches the spec
public record NodePackages(
    SortedMap<PackageRef, PackageRecord> entries,
    SortedMap<String, PackageRecord> cleared,
    SortedMap<String, PackageSpec> specs,
    SortedMap<String, List<String>> changedKeys,
    boolean settled,
    boolean complete) {

  /// Derives the state from a node's annotations.
  @SuppressWarnings("ReferenceEquality") // unchanged maps are the same object
  public static NodePackages of(PackageTargets targets, NodeRecord record, boolean selected) {
    if (!(record.state() instanceof NodeState.Known(var stored))) {
      return new NodePackages(
          Collections.emptySortedMap(),
          ByName.empty(),
          targets.delivered(),
          ByName.empty(),
          false,
          false);
    }
    SortedMap<PackageRef, PackageRecord> managed = record.managedEntries();
    SortedMap<PackageRef, PackageRecord> entries =
        new TreeMap<>(
            CurrentRecords.of(
                PackageRecordBackup.repair(
                    InheritedRecords.order(stored, record, targets.wanted()), managed),
                targets.wanted()));
    SortedMap<String, PackageRecord> cleared = new TreeMap<>();
    for (PackageRecord kept : managed.values()) {
      if (targets.wanted().containsKey(kept.ref().name()) && wasCleared(kept, stored, entries)) {
        entries.keySet().removeIf(ref -> ref.name().equals(kept.ref().name()));
        cleared.put(kept.ref().name(), kept);
      }
    }
    NodeHistory history = record.rollout().value().history();
    SortedMap<String, PackageSpec> delivered = targets.deliveredTo(history);
    SortedMap<String, PackageSpec> specs = delivered;
    SortedMap<String, List<String>> changedKeys = new TreeMap<>();
    for (PackageSpec spec : delivered.values()) {
      entries.computeIfPresent(spec.ref(), (_, entry) -> adopt(entry, spec, targets, managed));
      PackageRecord kept = cleared.get(spec.name());
      if (kept != null
          && selected
          && (targets.uninstalls(spec) || targets.undo(spec, kept.version()).isPresent())) {
        cleared.remove(spec.name());
        entries.put(kept.ref(), kept.movedTo(Stage.UNINSTALL, spec.at(kept.version())));
      } else if (kept != null) {
        changedKeys.put(
            spec.name(),
            List.copyOf(
                kept.owedKeys(
                    spec,
                    kept.ref().equals(spec.ref()) || !targets.rollback().undoes()
                        ? List.of()
                        : kept.keysOwedBy(spec))));
      } else if (targets.rollback().undoes()
          && CurrentRecords.named(entries, spec.name()).isEmpty()) {
        // The package has neither a record nor a backup, as after a reset during an uninstall.
        // Derive its pending interrupts from the node's history instead.
        changedKeys.put(
            spec.name(), new RollbackInterrupts(spec, targets.rollback(), history).changedKeys());
      }
      PackageSpec target = withRepair(target(spec, entries, targets), entries, record, targets);
      specs = target == spec ? specs : PackageTargets.with(specs, target);
    }
    boolean unchanged = entries.equals(stored);
    NodeState state = unchanged ? record.state() : new NodeState.Known(entries);
    boolean settled = PackageProgress.nodeComplete(state, specs, targets.deleting(), changedKeys);
    return new NodePackages(
        unchanged ? stored : Collections.unmodifiableSortedMap(entries),
        ByName.copyOf(cleared),
        specs,
        ByName.copyOf(changedKeys),
        settled,
        settled
            && (targets.delivered() == targets.wanted()
                || PackageProgress.nodeComplete(
                    state, targets.wanted(), targets.deleting(), changedKeys)));
  }

  /// Whether each package is done, is uninstalled as requested, or passes the test.
  boolean doneExcept(Predicate<PackageSpec> excused) {
    SortedMap<String, PackageSpec> others = new TreeMap<>(specs);
    return others.values().removeIf(excused)
        && PackageProgress.nodeComplete(new NodeState.Known(entries), others, false, changedKeys);
  }

  /// Whether a package with uninstall enabled is on the host, in any version.
  public boolean uninstallable() {
    for (PackageSpec spec : specs.values()) {
      if (spec.uninstallEnabled()
          && (cleared.containsKey(spec.name())
              || CurrentRecords.named(entries, spec.name()).isPresent())) {
        return true;
      }
    }
    return false;
  }

  /// Whether an uninstall is in progress and can finish, which requires its package in the spec.
  boolean uninstalling() {
    for (PackageRecord entry : entries.values()) {
      if (entry.inUninstallCycle() && specs.containsKey(entry.ref().name())) {
        return true;
      }
    }
    return false;
  }

  /// Whether a reset deleted the record that `kept` is a backup of. If so, a remaining record of an
  /// older package version must not be mistaken for the current one.
  private static boolean wasCleared(
      PackageRecord kept,
      SortedMap<PackageRef, PackageRecord> stored,
      SortedMap<PackageRef, PackageRecord> current) {
    return !stored.containsKey(kept.ref())
        && CurrentRecords.named(current, kept.ref().name())
            .filter(other -> other.sequence() >= kept.sequence())
            .isEmpty();
  }

  /// Fills in the config digest and changed keys of a record from an earlier version of the
  /// operator. That version reset all nodes on each config edit, so the digest can be computed from
  /// the ConfigMap's current data. The changed keys come from the NodeWright's status.
  private static PackageRecord adopt(
      PackageRecord entry,
      PackageSpec spec,
      PackageTargets targets,
      SortedMap<PackageRef, PackageRecord> managed) {
    PackageRecord kept = managed.get(entry.ref());
    boolean known = kept != null && kept.configDigest().equals(entry.configDigest());
    if (entry.inUninstallCycle() || (known && !entry.configDigest().isEmpty())) {
      return entry;
    }
    List<String> inherited =
        !known
                && (entry.stage() == Stage.CONFIG
                    || (entry.stage() == Stage.INTERRUPT && entry.state() != StageState.COMPLETE))
            ? targets.inheritedKeys().getOrDefault(spec.name(), List.of())
            : List.of();
    SortedSet<String> keys = spec.interrupting(inherited);
    keys.addAll(entry.pending().changedKeys());
    PackageRecord adopted = entry.withPending(entry.pending().withChangedKeys(keys));
    return targets.configData().containsKey(spec.ref())
            && !spec.checksum().differsFrom(entry.configDigest())
        ? adopted.withConfigDigest(spec.checksum().digest())
        : adopted;
  }

  private static PackageSpec target(
      PackageSpec delivered, SortedMap<PackageRef, PackageRecord> entries, PackageTargets targets) {
    PackageRecord entry = CurrentRecords.named(entries, delivered.name()).orElse(null);
    if (entry == null) {
      return delivered;
    }
    if (!entry.ref().equals(delivered.ref())) {
      boolean uninstalls =
          targets.uninstalls(delivered) || entry.stage() == Stage.UNINSTALL_INTERRUPT;
      if (uninstalls) {
        return targets.asInstalled(delivered, entry.version());
      }
      return targets
          .undo(delivered, entry.version())
          .filter(_ -> !entry.at(Stage.UNINSTALL, StageState.COMPLETE))
          .map(uninstall -> RollbackTargets.drainingFor(delivered, entry, uninstall))
          .orElse(delivered);
    }
    // If a config edit is reverted in mid-rollout, nodes that have not applied it yet skip it.
    PackageSpec wanted = targets.wanted().getOrDefault(delivered.name(), delivered);
    return entry.configOutdated(delivered)
            && !targets.uninstalls(wanted)
            && PackageProgress.done(wanted, entries, List.of())
        ? wanted
        : delivered;
  }

  /// Marks `spec` as due for a repair if a recheck has found drift. No package record changes until
  /// the repair's first stage starts, so a new version or a clean recheck can still cancel it.
  private static PackageSpec withRepair(
      PackageSpec spec,
      SortedMap<PackageRef, PackageRecord> entries,
      NodeRecord record,
      PackageTargets targets) {
    PackageRecord entry = entries.get(spec.ref());
    boolean due =
        spec.inspection().repairs()
            && !targets.deleting()
            && !targets.uninstalls(spec)
            && record.rollout().value().inspections().of(spec.ref()).repairable()
            && spec.configMap()
                .equals(targets.configData().getOrDefault(spec.ref(), spec.configMap()))
            && entry != null
            && entry.state() == StageState.COMPLETE
            && (entry.stage() == Stage.CONFIG || entry.stage() == Stage.POST_INTERRUPT);
    return due ? spec.toBuilder().inspection(spec.inspection().withRepairDue()).build() : spec;
  }
}
