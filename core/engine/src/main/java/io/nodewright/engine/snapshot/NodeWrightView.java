package io.nodewright.engine.snapshot;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.ordering.Place;
import io.nodewright.engine.status.PublishedStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/// The observed state of a NodeWright.
///
/// @param paused whether the annotation `pause` is exactly `true`
/// @param disabled whether the annotation `disable` is exactly `true`
/// @param operatorVersion the `version` annotation; empty if absent
/// @param specProblems errors from decoding the spec; no work starts while there are any
/// @param stoppedCompartments the annotation `stopped-compartments`: the number of consecutive
///   failed batches of each stopped compartment
/// @param deletingDependents whether a foreground deletion is still removing the objects it owns
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record NodeWrightView(
    String name,
    String uid,
    String resourceVersion,
    long generation,
    Instant created,
    boolean paused,
    boolean disabled,
    boolean deleting,
    boolean finalizer,
    String operatorVersion,
    NodeWrightSpec spec,
    List<String> specProblems,
    PublishedStatus status,
    SortedMap<String, Integer> stoppedCompartments,
    boolean deletingDependents) {

  /// A NodeWright without stopped compartments or a foreground deletion.
  public NodeWrightView(
      String name,
      String uid,
      String resourceVersion,
      long generation,
      Instant created,
      boolean paused,
      boolean disabled,
      boolean deleting,
      boolean finalizer,
      String operatorVersion,
      NodeWrightSpec spec,
      List<String> specProblems,
      PublishedStatus status) {
    this(
        name,
        uid,
        resourceVersion,
        generation,
        created,
        paused,
        disabled,
        deleting,
        finalizer,
        operatorVersion,
        spec,
        specProblems,
        status,
        Collections.emptySortedMap(),
        false);
  }

  public NodeWrightView {
    specProblems = List.copyOf(specProblems);
    stoppedCompartments = ByName.copyOf(stoppedCompartments);
  }

  /// The sort key for the order in which NodeWrights run.
  public Place place() {
    return new Place(spec.priority(), name);
  }

  public NodeWrightView withResourceVersion(String version) {
    return toBuilder().resourceVersion(version).build();
  }

  public NodeWrightViewBuilder toBuilder() {
    return NodeWrightViewBuilder.builder(this);
  }
}
