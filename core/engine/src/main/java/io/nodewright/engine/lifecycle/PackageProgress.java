package io.nodewright.engine.lifecycle;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/// Definitions on one package of one node, from the record and the spec alone.
public final class PackageProgress {

  private PackageProgress() {}

  /// Whether its uninstall is asked for.
  public static boolean uninstallRequested(PackageSpec spec, boolean nodeWrightDeleting) {
    return spec.uninstallEnabled() && (spec.uninstallApply() || nodeWrightDeleting);
  }

  /// Whether a stage in flight has to end although the NodeWright is being deleted: the uninstall
  /// of its package may not begin before, also where its Job was lost.
  ///
  /// @param record at the stage
  /// @param uninstall whether the package's uninstall is asked for
  public static boolean mustEnd(
      Map<PackageRef, PackageRecord> entries, PackageRecord record, boolean uninstall) {
    PackageRecord stored = entries.get(record.ref());
    return uninstall
        && stored != null
        && stored.stage() == record.stage()
        && stored.state() != StageState.COMPLETE;
  }

  /// Whether the package still counts on this node: all do but those whose uninstall is asked for
  /// and done.
  public static boolean active(
      PackageSpec spec, Map<PackageRef, PackageRecord> entries, boolean nodeWrightDeleting) {
    return !uninstallRequested(spec, nodeWrightDeleting)
        || CurrentRecords.named(entries, spec.name()).isPresent();
  }

  /// Whether an interrupt is owed: its own while the flag is set, or one of a changed config key.
  ///
  /// @param changedKeys keys that changed beyond what the record shows
  public static boolean owesInterrupt(
      PackageSpec spec, PackageRecord entry, Collection<String> changedKeys) {
    if (entry.interruptPending() && spec.interrupt() instanceof Interrupt.Of) {
      return true;
    }
    SortedSet<String> keys = entry.owedKeys(spec, changedKeys);
    return !keys.isEmpty() && !spec.interrupting(keys).isEmpty();
  }

  /// Whether the host runs the package as `spec` has it: that version, that config, and no stage or
  /// interrupt left.
  public static boolean done(
      PackageSpec spec, Map<PackageRef, PackageRecord> entries, Collection<String> changedKeys) {
    PackageRecord entry = CurrentRecords.of(entries, spec).orElse(null);
    if (entry == null
        || !entry.ref().equals(spec.ref())
        || entry.state() != StageState.COMPLETE
        || entry.configOutdated(spec)) {
      return false;
    }
    return switch (entry.stage()) {
      case POST_INTERRUPT -> true;
      case CONFIG -> !owesInterrupt(spec, entry, changedKeys);
      case APPLY, UPGRADE, INTERRUPT, UNINSTALL, UNINSTALL_INTERRUPT -> false;
    };
  }

  /// The same as [#done].
  ///
  /// @deprecated use [#done]
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // the engine depends only on the JDK
  public static boolean doneForGood(
      PackageSpec spec, Map<PackageRef, PackageRecord> entries, Collection<String> changedKeys) {
    return done(spec, entries, changedKeys);
  }

  /// Whether the record of the spec's version is history.
  ///
  /// @deprecated use [CurrentRecords], which leaves history out
  @Deprecated
  public static boolean ranSince(PackageSpec spec, Map<PackageRef, PackageRecord> entries) {
    return entries.containsKey(spec.ref())
        && CurrentRecords.of(entries, spec)
            .filter(each -> !each.ref().equals(spec.ref()))
            .isPresent();
  }

  /// The definition of a complete node: each package is done, or is to be uninstalled and has no
  /// record in any version.
  ///
  /// @param changedKeys by package name, config keys that changed beyond what the records show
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
      if (!complete) {
        return false;
      }
    }
    return true;
  }
}
