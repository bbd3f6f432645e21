package io.nodewright.engine.lifecycle;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/// A package's `recheck`, and which of its interrupts are optional (`when: Required`).
///
/// @param optionalConfigInterrupts keys of `configInterrupts`
/// @param recheckEvery zero if the package has no `recheck`
/// @param repairs whether `onDrift` is `Repair`
/// @param repairDue true only in the desired state of a node that has to run the package again
/// @param optionalUninstallInterrupt whether the `needs-interrupt` step also judges an uninstall
public record InspectionSettings(
    boolean optionalInterrupt,
    SortedSet<String> optionalConfigInterrupts,
    Duration recheckEvery,
    boolean repairs,
    boolean repairDue,
    boolean optionalUninstallInterrupt,
    KnownSteps steps) {

  /// Settings of a package whose steps are unknown.
  public InspectionSettings(
      boolean optionalInterrupt,
      SortedSet<String> optionalConfigInterrupts,
      Duration recheckEvery,
      boolean repairs,
      boolean repairDue,
      boolean optionalUninstallInterrupt) {
    this(
        optionalInterrupt,
        optionalConfigInterrupts,
        recheckEvery,
        repairs,
        repairDue,
        optionalUninstallInterrupt,
        KnownSteps.NONE);
  }

  /// Settings of a package whose uninstall always runs its interrupt.
  public InspectionSettings(
      boolean optionalInterrupt,
      SortedSet<String> optionalConfigInterrupts,
      Duration recheckEvery,
      boolean repairs,
      boolean repairDue) {
    this(optionalInterrupt, optionalConfigInterrupts, recheckEvery, repairs, repairDue, false);
  }

  public static final InspectionSettings NONE =
      new InspectionSettings(false, Collections.emptySortedSet(), Duration.ZERO, false, false);

  public static final Duration MIN_RECHECK_INTERVAL = Duration.ofSeconds(10);

  public InspectionSettings {
    optionalConfigInterrupts =
        Collections.unmodifiableSortedSet(new TreeSet<>(optionalConfigInterrupts));
  }

  public boolean anyOptionalInterrupt() {
    return optionalInterrupt || !optionalConfigInterrupts.isEmpty();
  }

  public boolean rechecks() {
    return recheckEvery.isPositive();
  }

  public InspectionSettings withRepairDue() {
    return new InspectionSettings(
        optionalInterrupt,
        optionalConfigInterrupts,
        recheckEvery,
        repairs,
        true,
        optionalUninstallInterrupt,
        steps);
  }

  public InspectionSettings withOptionalConfigInterrupts(SortedSet<String> keys) {
    return new InspectionSettings(
        optionalInterrupt,
        keys,
        recheckEvery,
        repairs,
        repairDue,
        optionalUninstallInterrupt,
        steps);
  }

  public InspectionSettings withOptionalUninstallInterrupt(boolean optional) {
    return new InspectionSettings(
        optionalInterrupt,
        optionalConfigInterrupts,
        recheckEvery,
        repairs,
        repairDue,
        optional,
        steps);
  }

  public InspectionSettings with(KnownSteps known) {
    return new InspectionSettings(
        optionalInterrupt,
        optionalConfigInterrupts,
        recheckEvery,
        repairs,
        repairDue,
        optionalUninstallInterrupt,
        known);
  }
}
