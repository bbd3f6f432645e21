package io.nodewright.engine.snapshot;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.ordering.Place;
import io.nodewright.engine.status.PublishedStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/// A NodeWright as it was seen.
///
/// @param name its name
/// @param uid its UID
/// @param resourceVersion its version, for conditional writes
/// @param generation `metadata.generation`
/// @param created when it was created
/// @param paused annotation `pause` is exactly `true`
/// @param disabled annotation `disable` is exactly `true`
/// @param deleting whether it has a deletion timestamp
/// @param finalizer whether our finalizer is on it
/// @param operatorVersion the `version` annotation; empty when absent
/// @param spec what it wants
/// @param specProblems what of the spec could not be decoded, for people; nothing starts while
///   there is any
/// @param status what its status says
/// @param stoppedCompartments annotation `stopped-compartments`: consecutive failed batches by
///   compartment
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

  /// A NodeWright with no recorded stop and no foreground deletion.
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

  /// Copies the problems.
  public NodeWrightView {
    specProblems = List.copyOf(specProblems);
    stoppedCompartments = ByName.copyOf(stoppedCompartments);
  }

  /// Its place in the total order.
  public Place place() {
    return new Place(spec.priority(), name);
  }

  /// This view with another resource version.
  public NodeWrightView withResourceVersion(String version) {
    return toBuilder().resourceVersion(version).build();
  }

  public NodeWrightViewBuilder toBuilder() {
    return NodeWrightViewBuilder.builder(this);
  }
}
