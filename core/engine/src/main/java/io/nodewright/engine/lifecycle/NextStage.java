package io.nodewright.engine.lifecycle;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/// What a package has to do next on a node, apart from whether it may do it now.
public sealed interface NextStage {

  /// Nothing: it is done, or gone and not wanted.
  record Nothing() implements NextStage {}

  /// The recorded stage is to be worked on: its Job runs, is about to exist, or is missing and made
  /// again.
  ///
  /// @param record as it has to be before the Job is created; equal to the stored one when nothing
  ///   changes
  record Continue(PackageRecord record) implements NextStage {}

  /// A stage is to begin.
  ///
  /// @param record as it has to be stored before the Job is created
  record Begin(PackageRecord record) implements NextStage {}

  /// The stage's Job failed permanently; nothing runs until somebody clears it.
  ///
  /// @param record the stored one
  record TimedOut(PackageRecord record) implements NextStage {}

  /// The package owes an interrupt at this point.
  ///
  /// @param record the stored one
  record OwesInterrupt(PackageRecord record) implements NextStage {}

  /// Its uninstall's interrupt is done: the record goes, whether its uninstall is still asked for
  /// or not.
  ///
  /// @param record the stored one
  record Remove(PackageRecord record) implements NextStage {}

  /// A running uninstall was cancelled: its Job goes first, then the package starts over.
  ///
  /// @param record as it has to be once the Job is gone
  record Cancel(PackageRecord record) implements NextStage {}

  /// Works out the next stage.
  ///
  /// @param spec the package
  /// @param entries the node's record
  /// @param failedForGood whether the Job of the recorded stage stands as failed and processed
  /// @param uninstall whether its uninstall is asked for
  /// @param changedKeys config keys that changed beyond what the record shows
  static NextStage of(
      PackageSpec spec,
      Map<PackageRef, PackageRecord> entries,
      boolean failedForGood,
      boolean uninstall,
      Collection<String> changedKeys) {
    Optional<PackageRecord> current = CurrentRecords.of(entries, spec);
    if (current.isEmpty()) {
      return uninstall
          ? new Nothing()
          : new Begin(PackageRecord.starting(spec, Stage.APPLY, declaresInterrupt(spec)));
    }
    PackageRecord entry = current.get();
    if (entry.at(Stage.UNINSTALL_INTERRUPT, StageState.COMPLETE)) {
      return new Remove(entry);
    }
    if (uninstall) {
      return uninstalling(
          entry.ref().equals(spec.ref()) ? spec : spec.at(entry.version()), entry, failedForGood);
    }
    return entry.ref().equals(spec.ref())
        ? installing(spec, entry, failedForGood, changedKeys)
        : new Begin(after(entry, spec));
  }

  private static NextStage installing(
      PackageSpec spec,
      PackageRecord entry,
      boolean failedForGood,
      Collection<String> changedKeys) {
    if (entry.stage() == Stage.UNINSTALL) {
      return new Cancel(after(entry, spec));
    }
    if (entry.state() != StageState.COMPLETE) {
      return open(entry, failedForGood);
    }
    if (entry.configOutdated(spec)) {
      return new Begin(entry.movedTo(Stage.CONFIG, spec));
    }
    return switch (entry.stage()) {
      case APPLY, UPGRADE -> new Begin(entry.movedTo(Stage.CONFIG, spec));
      case CONFIG ->
          PackageProgress.owesInterrupt(spec, entry, changedKeys)
              ? new OwesInterrupt(entry)
              : new Nothing();
      case INTERRUPT -> new Begin(entry.movedTo(Stage.POST_INTERRUPT, spec));
      case POST_INTERRUPT, UNINSTALL, UNINSTALL_INTERRUPT -> new Nothing();
    };
  }

  private static NextStage uninstalling(
      PackageSpec spec, PackageRecord entry, boolean failedForGood) {
    if (entry.inUninstallCycle()) {
      return open(entry, failedForGood);
    }
    boolean leaves = entry.state() == StageState.COMPLETE || failedForGood;
    return leaves
        ? new Begin(entry.movedTo(Stage.UNINSTALL, spec))
        : new Continue(entry); // the stage in flight runs to its end
  }

  private static NextStage open(PackageRecord entry, boolean failedForGood) {
    return failedForGood ? new TimedOut(entry) : new Continue(entry);
  }

  /// The first record of a run that takes over from `previous`, and inherits what the host has and
  /// is owed.
  private static PackageRecord after(PackageRecord previous, PackageSpec spec) {

    return PackageRecord.starting(
            spec, upgrades(previous, spec) ? Stage.UPGRADE : Stage.APPLY, declaresInterrupt(spec))
        .inSequence(previous.sequence() + 1)
        .withConfigDigest(previous.configDigest())
        .withPending(new PendingWork(previous.pending().changedKeys(), "", previous.installed()));
  }

  /// An upgrade assumes a whole installation, so an unfinished `apply` or an uninstall rules it
  /// out.
  private static boolean upgrades(PackageRecord previous, PackageSpec spec) {
    if (previous.inUninstallCycle() || (previous.installing() && previous.stage() == Stage.APPLY)) {
      return false;
    }
    InstalledVersion base =
        previous.installed().present() ? previous.installed() : previous.version();
    return Version.lower(base.version(), spec.ref().version());
  }

  private static boolean declaresInterrupt(PackageSpec spec) {
    return spec.interrupt() instanceof Interrupt.Of;
  }
}
