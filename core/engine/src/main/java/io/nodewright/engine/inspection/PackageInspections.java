package io.nodewright.engine.inspection;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.names.ByName;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What the inspections of one package version have found on a node.
///
/// @param pulledImages the images that the preflight pulled, each with its digest, or with an empty
///   string if the container runtime reported none
/// @param requested the number of a pending request from `kubectl nodewright verify`; 0 if none
/// @param answered the number of the last request that a recheck has answered
/// @param pins the [UpdateReport#pin] of the node's latest round of repairs, and of an unfinished
///   rollout, by their IDs
public record PackageInspections(
    SortedMap<Inspection, InspectionResult> results,
    SortedMap<String, String> pulledImages,
    long requested,
    long answered,
    Repairs repairs,
    SortedMap<String, String> pins) {

  /// The results of a package that has no pins.
  public PackageInspections(
      SortedMap<Inspection, InspectionResult> results,
      SortedMap<String, String> pulledImages,
      long requested,
      long answered,
      Repairs repairs) {
    this(results, pulledImages, requested, answered, repairs, ByName.empty());
  }

  public static final PackageInspections NONE =
      new PackageInspections(new TreeMap<>(), ByName.empty(), 0, 0, Repairs.NONE);

  public PackageInspections {
    results = Collections.unmodifiableSortedMap(new TreeMap<>(results));
    pulledImages = ByName.copyOf(pulledImages);
    pins = ByName.copyOf(pins);
  }

  /// The latest result, even if the package has been edited since.
  public InspectionResult latest(Inspection inspection) {
    return results.getOrDefault(inspection, InspectionResult.NONE);
  }

  /// The result for exactly this version and config; [InspectionResult#NONE] if there is none.
  public InspectionResult result(Inspection inspection, PackageSpec spec) {
    InspectionResult latest = latest(inspection);
    return latest.present() && latest.specHash().equals(InspectionResult.hash(inspection, spec))
        ? latest
        : InspectionResult.NONE;
  }

  /// Whether the `needs-interrupt` step answered `interrupt` when it last ran ahead of the
  /// package's stages.
  public boolean interruptRequired() {
    return latest(Inspection.NEEDS_INTERRUPT).outcome() == InspectionOutcome.INTERRUPT;
  }

  /// Whether the latest recheck found drift, even if the package has been edited or has run since.
  public boolean drifted() {
    return latest(Inspection.RECHECK).outcome() == InspectionOutcome.DRIFTED;
  }

  /// Whether the package has drifted and a repair may start. This stays true after a config edit,
  /// because the `config` stage alone may not fix the drift.
  public boolean repairable() {
    return drifted()
        && !latest(Inspection.RECHECK).specHash().isEmpty()
        && !repairs.running()
        && !repairs.exhausted();
  }

  /// A copy with the recheck result invalidated, for a package that has run since. A finding of
  /// drift is kept with an empty spec hash, which makes the next recheck due at once.
  public PackageInspections withRecheckExpired() {
    InspectionResult last = latest(Inspection.RECHECK);
    return drifted()
        ? with(
            Inspection.RECHECK,
            new InspectionResult("", last.outcome(), last.since(), last.at(), last.message()))
        : without(Inspection.RECHECK);
  }

  public PackageInspections with(Inspection inspection, InspectionResult result) {
    SortedMap<Inspection, InspectionResult> all = new TreeMap<>(results);
    all.put(inspection, result);
    return toBuilder().results(all).build();
  }

  public PackageInspections with(Repairs changed) {
    return toBuilder().repairs(changed).build();
  }

  /// A copy without the results of these inspections. Dropping the preflight also drops
  /// [#pulledImages].
  public PackageInspections without(Inspection... inspections) {
    SortedMap<Inspection, InspectionResult> all = new TreeMap<>(results);
    Stream.of(inspections).forEach(all::remove);
    return new PackageInspections(
        all,
        all.containsKey(Inspection.PREFLIGHT) ? pulledImages : ByName.empty(),
        requested,
        all.containsKey(Inspection.RECHECK) ? answered : 0,
        repairs,
        pins);
  }

  public PackageInspectionsBuilder toBuilder() {
    return PackageInspectionsBuilder.builder(this);
  }
}
