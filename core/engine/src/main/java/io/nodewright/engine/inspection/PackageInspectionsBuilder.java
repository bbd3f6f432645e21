package io.nodewright.engine.inspection;

import static java.util.Objects.requireNonNull;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.names.ByName;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a [PackageInspections]. It is not generated, because released programs call the static
/// factory, whose signature a generator would change with each new component.
public class PackageInspectionsBuilder {
  private SortedMap<Inspection, InspectionResult> results;
  private SortedMap<String, String> pulledImages;
  private long requested;
  private long answered;
  private Repairs repairs;
  private SortedMap<String, String> pins = ByName.empty();

  @SuppressWarnings("NullAway.Init") // build() checks that each component is set
  private PackageInspectionsBuilder() {}

  public static PackageInspectionsBuilder builder() {
    return new PackageInspectionsBuilder();
  }

  public static PackageInspectionsBuilder builder(PackageInspections from) {
    return builder()
        .results(from.results())
        .pulledImages(from.pulledImages())
        .requested(from.requested())
        .answered(from.answered())
        .repairs(from.repairs())
        .pins(from.pins());
  }

  /// Leaves `pins` at its default.
  @SuppressWarnings("IdentifierName") // the name is public API
  public static PackageInspections PackageInspections(
      SortedMap<Inspection, InspectionResult> results,
      SortedMap<String, String> pulledImages,
      long requested,
      long answered,
      Repairs repairs) {
    return builder()
        .results(results)
        .pulledImages(pulledImages)
        .requested(requested)
        .answered(answered)
        .repairs(repairs)
        .build();
  }

  /// The names and values of the components.
  public static Stream<Map.Entry<String, Object>> stream(PackageInspections from) {
    return Stream.<Map.Entry<String, Object>>of(
        Map.entry("results", from.results()),
        Map.entry("pulledImages", from.pulledImages()),
        Map.entry("requested", from.requested()),
        Map.entry("answered", from.answered()),
        Map.entry("repairs", from.repairs()),
        Map.entry("pins", from.pins()));
  }

  public PackageInspections build() {
    return new PackageInspections(
        requireNonNull(results, "results is required"),
        requireNonNull(pulledImages, "pulledImages is required"),
        requested,
        answered,
        requireNonNull(repairs, "repairs is required"),
        requireNonNull(pins, "pins is required"));
  }

  public PackageInspectionsBuilder results(SortedMap<Inspection, InspectionResult> value) {
    results = value;
    return this;
  }

  public SortedMap<Inspection, InspectionResult> results() {
    return results;
  }

  public PackageInspectionsBuilder pulledImages(SortedMap<String, String> value) {
    pulledImages = value;
    return this;
  }

  public SortedMap<String, String> pulledImages() {
    return pulledImages;
  }

  public PackageInspectionsBuilder requested(long value) {
    requested = value;
    return this;
  }

  public long requested() {
    return requested;
  }

  public PackageInspectionsBuilder answered(long value) {
    answered = value;
    return this;
  }

  public long answered() {
    return answered;
  }

  public PackageInspectionsBuilder repairs(Repairs value) {
    repairs = value;
    return this;
  }

  public Repairs repairs() {
    return repairs;
  }

  public PackageInspectionsBuilder pins(SortedMap<String, String> value) {
    pins = value;
    return this;
  }

  public SortedMap<String, String> pins() {
    return pins;
  }

  private List<Object> values() {
    return Arrays.asList(results, pulledImages, requested, answered, repairs, pins);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PackageInspectionsBuilder builder && values().equals(builder.values());
  }

  @Override
  public int hashCode() {
    return values().hashCode();
  }

  @Override
  public String toString() {
    return "PackageInspectionsBuilder" + values();
  }
}
