package io.nodewright.engine.lifecycle;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/// Predicates on a package's progress on one node. They depend only on the node's records and the
/// spec.
public final class PackageProgress {

  private PackageProgress() {}

  /// Whether the package supports uninstall, and either `uninstall.apply` or the NodeWright's
  /// deletion requests it.
  public static boolean uninstallRequested(PackageSpec spec, boolean nodeWrightDeleting) {
    return spec.uninstallEnabled() && (spec.uninstallApply() || nodeWrightDeleting);
  }

  /// Whether an unfinished stage must finish although the NodeWright is being deleted, even if its
  /// Job has to be recreated. True if the package is to be uninstalled: the stage must end first.
  public static boolean mustEnd(
      Map<PackageRef, PackageRecord> entries, PackageRecord record, boolean uninstall) {
    PackageRecord stored = entries.get(record.ref());
    return uninstall
        && stored != null
        && stored.stage() == record.stage()
        && stored.state() != StageState.COMPLETE;
  }

  /// Whether the package still applies to this node. True until a requested uninstall has removed
  /// its record.
  public static boolean active(
      PackageSpec spec, Map<PackageRef, PackageRecord> entries, boolean nodeWrightDeleting) {
    return !uninstallRequested(spec, nodeWrightDeleting)
        || CurrentRecords.named(entries, spec.name()).isPresent();
  }

  /// Whether the package needs an interrupt, from its `interrupt` or its `configInterrupts`.
  ///
  /// @param changedKeys config keys whose interrupt was pending before a reset deleted the record
  public static boolean owesInterrupt(
      PackageSpec spec, PackageRecord entry, Collection<String> changedKeys) {
    if (entry.interruptPending() && spec.interrupt() instanceof Interrupt.Of) {
      return true;
    }
    SortedSet<String> keys = entry.owedKeys(spec, changedKeys);
    return !keys.isEmpty() && !spec.interrupting(keys).isEmpty();
  }

  /// Whether the host has the version and config in `spec`, with no stage or interrupt left to run.
  public static boolean done(
      PackageSpec spec, Map<PackageRef, PackageRecord> entries, Collection<String> changedKeys) {
    PackageRecord entry = CurrentRecords.of(entries, spec).orElse(null);
    if (entry == null
        || !entry.ref().equals(spec.ref())
        || entry.state() != StageState.COMPLETE
        || entry.configOutdated(spec)
        || spec.inspection().repairDue()) {
      return false;
    }
    return switch (entry.stage()) {
      case POST_INTERRUPT -> true;
      case CONFIG -> !owesInterrupt(spec, entry, changedKeys);
      case APPLY, UPGRADE, INTERRUPT, UNINSTALL, UNINSTALL_INTERRUPT -> false;
    };
  }

  /// @deprecated use [#done]
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // the suggested annotation would add a dependency
  public static boolean doneForGood(
      PackageSpec spec, Map<PackageRef, PackageRecord> entries, Collection<String> changedKeys) {
    return done(spec, entries, changedKeys);
  }

  /// Whether the spec's version has a record, but another version has run since.
  ///
  /// @deprecated use [CurrentRecords], which leaves out such records
  @Deprecated
  public static boolean ranSince(PackageSpec spec, Map<PackageRef, PackageRecord> entries) {
    return entries.containsKey(spec.ref())
        && CurrentRecords.of(entries, spec)
            .filter(each -> !each.ref().equals(spec.ref()))
            .isPresent();
  }

  /// Whether the node is complete: each package is done, or is to be uninstalled and has no record
  /// in any version.
  ///
  /// @param changedKeys by package name, config keys whose interrupt was pending before a reset
  public static boolean nodeComplete(
      NodeState state,
      Map<String, PackageSpec> packages,
      boolean nodeWrightDeleting,
      Map<String, List<String>> changedKeys) {
    if (!(state instanceof NodeState.Known(var entries))) {
      return false;
    }
    for (PackageSpec spec : packages.values()) {
      boolean complete =
          uninstallRequested(spec, nodeWrightDeleting)
              ? !active(spec, entries, nodeWrightDeleting)
              : done(spec, entries, changedKeys.getOrDefault(spec.name(), List.of()));
      if (!complete || spec.undo() == PackageSpec.Undo.REPLACE) {
        return false;
      }
    }
    return true;
  }
}
