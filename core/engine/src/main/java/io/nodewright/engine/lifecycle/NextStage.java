package io.nodewright.engine.lifecycle;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/// The next step of a package on a node, regardless of whether it may start now.
public sealed interface NextStage {

  /// The package is done, or has been uninstalled.
  record Nothing() implements NextStage {}

  /// Continue the recorded stage. Its Job is running, or has to be created.
  ///
  /// @param record must be stored before the Job is created; it may equal the stored one
  record Continue(PackageRecord record) implements NextStage {}

  /// Begin a new stage. `record` must be stored before the Job is created.
  record Begin(PackageRecord record) implements NextStage {}

  /// The stage's Job has failed permanently, whether by a timeout or otherwise. Nothing runs until
  /// the Job is deleted or the package changes.
  record TimedOut(PackageRecord record) implements NextStage {}

  /// The package needs an interrupt next.
  record OwesInterrupt(PackageRecord record) implements NextStage {}

  /// Remove the record, because the uninstall and its interrupt have finished. This applies even if
  /// the uninstall has been cancelled since.
  record Remove(PackageRecord record) implements NextStage {}

  /// A running uninstall was cancelled. Delete its Job, then install the package again.
  ///
  /// @param record to be stored once the Job is gone
  record Cancel(PackageRecord record) implements NextStage {}

  /// Determines a package's next step.
  ///
  /// @param changedKeys config keys whose interrupt was pending before a reset deleted the record
  static NextStage of(
      PackageSpec spec,
      Map<PackageRef, PackageRecord> entries,
      boolean failedPermanently,
      boolean uninstall,
      Collection<String> changedKeys) {
    Optional<PackageRecord> current = CurrentRecords.of(entries, spec);
    if (current.isEmpty()) {
      return uninstall
          ? new Nothing()
          : new Begin(
              skipEmpty(PackageRecord.starting(spec, Stage.APPLY, declaresInterrupt(spec)), spec));
    }
    PackageRecord entry = current.get();
    if (entry.at(Stage.UNINSTALL_INTERRUPT, StageState.COMPLETE)) {
      return new Remove(entry);
    }
    if (uninstall) {
      return uninstalling(
          entry.ref().equals(spec.ref()) ? spec : spec.at(entry.version()),
          entry,
          failedPermanently);
    }
    return entry.ref().equals(spec.ref())
        ? installing(spec, entry, failedPermanently, changedKeys)
        : new Begin(skipEmpty(after(entry, spec), spec));
  }

  private static NextStage installing(
      PackageSpec spec,
      PackageRecord entry,
      boolean failedPermanently,
      Collection<String> changedKeys) {
    if (entry.stage() == Stage.UNINSTALL) {
      return new Cancel(skipEmpty(after(entry, spec), spec));
    }
    if (entry.state() != StageState.COMPLETE) {
      return open(entry, failedPermanently);
    }
    if (spec.inspection().repairDue()) {
      return new Begin(skipEmpty(repair(entry, spec), spec));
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

  /// Goes on to `config` if `first`, an `apply` or `upgrade`, has no steps.
  private static PackageRecord skipEmpty(PackageRecord first, PackageSpec spec) {
    KnownSteps steps = spec.inspection().steps();
    boolean upgrade = first.stage() == Stage.UPGRADE;
    if (!(upgrade ? steps.emptyUpgrade() : steps.emptyApply())) {
      return first;
    }
    return first
        .movedTo(Stage.CONFIG, spec)
        .inSequence(upgrade ? 0 : first.sequence()) // an upgrade leaves no earlier record
        .withPending(new PendingWork(first.pending().changedKeys(), "", first.installed(), true));
  }

  /// The record that starts a drift repair. All of the package's interrupts become pending, because
  /// any of its files may have drifted.
  private static PackageRecord repair(PackageRecord entry, PackageSpec spec) {
    PackageRecord again =
        entry.movedTo(Stage.APPLY, spec).withInterruptPending(declaresInterrupt(spec));
    return again.withPending(
        again.pending().withChangedKeys(spec.interrupting(spec.configMap().keySet())));
  }

  private static NextStage uninstalling(
      PackageSpec spec, PackageRecord entry, boolean failedPermanently) {
    if (entry.inUninstallCycle()) {
      return open(entry, failedPermanently);
    }
    boolean leaves =
        entry.state() == StageState.COMPLETE
            || failedPermanently
            || spec.undo() != PackageSpec.Undo.NONE;
    return leaves
        ? new Begin(entry.movedTo(Stage.UNINSTALL, spec))
        : new Continue(entry); // the running stage finishes before the uninstall
  }

  private static NextStage open(PackageRecord entry, boolean failedPermanently) {
    return failedPermanently ? new TimedOut(entry) : new Continue(entry);
  }

  /// The record that starts a new install in place of `previous`. It inherits the installed
  /// version, the config digest and the pending config interrupts.
  private static PackageRecord after(PackageRecord previous, PackageSpec spec) {

    return PackageRecord.starting(
            spec, upgrades(previous, spec) ? Stage.UPGRADE : Stage.APPLY, declaresInterrupt(spec))
        .inSequence(previous.sequence() + 1)
        .withConfigDigest(previous.configDigest())
        .withPending(new PendingWork(previous.keysOwedBy(spec), "", previous.installed()));
  }

  /// Whether to run `upgrade` rather than `apply`. That needs a lower version that is fully
  /// installed, so an unfinished `apply` or an uninstall rules it out.
  private static boolean upgrades(PackageRecord previous, PackageSpec spec) {
    boolean applies =
        previous.stage() == Stage.APPLY
            || (previous.pending().firstStage() && !previous.installed().present());
    if (previous.inUninstallCycle() || (previous.installing() && applies)) {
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
