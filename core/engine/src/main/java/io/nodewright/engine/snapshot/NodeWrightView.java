package io.nodewright.engine.snapshot;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.ordering.Place;
import io.nodewright.engine.revision.RevisionAnnotations;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.revision.Rollback;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
/// @param rollback [Rollback#NONE], except in a view that [#inEffect] returned
/// @param rebootRequest whether the label `reboot-request` is exactly `true`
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
    boolean deletingDependents,
    RevisionAnnotations annotations,
    Rollback rollback,
    boolean rebootRequest) {

  /// A NodeWright that is no reboot request.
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
      PublishedStatus status,
      SortedMap<String, Integer> stoppedCompartments,
      boolean deletingDependents,
      RevisionAnnotations annotations,
      Rollback rollback) {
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
        stoppedCompartments,
        deletingDependents,
        annotations,
        rollback,
        false);
  }

  /// A NodeWright without annotations that concern its revisions.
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
      PublishedStatus status,
      SortedMap<String, Integer> stoppedCompartments,
      boolean deletingDependents) {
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
        stoppedCompartments,
        deletingDependents,
        RevisionAnnotations.NONE,
        Rollback.NONE);
  }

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

  /// Whether `other` has to wait for this NodeWright. A reboot request stands outside the order.
  public boolean precedes(NodeWrightView other) {
    return !rebootRequest && !other.rebootRequest && place().compareTo(other.place()) < 0;
  }

  /// Whether an annotation may declare a rollback.
  public boolean mayRollBack() {
    return !annotations.rollbackTo().isEmpty() || !annotations.automatic().to().isEmpty();
  }

  /// This NodeWright with the revision that its nodes should have. After a rollback by `onFailure`,
  /// the result has an earlier revision's packages in place of the spec's.
  public NodeWrightView inEffect(Collection<RevisionView> stored) {
    Revisions revisions = Revisions.of(stored, name, uid);
    if (rollback.undoes() || !(mayRollBack() || revisions.anyRolledBack())) {
      return this;
    }
    String id = RevisionId.of(spec.packages());
    if (annotations.automatic().from().equals(id)) {
      return revisions
          .find(annotations.automatic().to())
          .map(target -> returningTo(target, revisions))
          .orElseGet(this::withoutRollbackTarget);
    }
    Rollback undo =
        annotations.declaresRollbackTo(id)
            ? new Rollback(Rollback.Kind.REQUESTED, abandoned(id, spec.packages(), revisions))
            : new Rollback(Rollback.Kind.NONE, revisions.leftToUndo(spec.packages()));
    return undo.undoes() ? toBuilder().rollback(undo).build() : this;
  }

  private static List<PackageSpec> abandoned(
      String id, SortedMap<String, PackageSpec> packages, Revisions revisions) {
    List<PackageSpec> all = new ArrayList<>(revisions.abandonedFor(id));
    revisions.leftToUndo(packages).stream()
        .filter(each -> !all.contains(each))
        .forEachOrdered(all::add);
    return all;
  }

  /// The revision that `rollout undo` returns to by default. It is the spec's own revision if that
  /// has completed before, and the nodes are still returning to it.
  public Optional<RevisionView> undoTarget(Revisions revisions) {
    String id = RevisionId.of(spec.packages());
    return revisions
        .find(annotations.automatic().to())
        .filter(_ -> annotations.automatic().from().equals(id))
        .or(() -> revisions.rollbackTarget(id))
        .or(
            () ->
                revisions
                    .find(id)
                    .filter(
                        each ->
                            each.state().completed() > 0
                                && each.state().result() != RevisionState.Result.COMPLETE));
  }

  private NodeWrightView returningTo(RevisionView target, Revisions revisions) {
    List<PackageSpec> abandoned = new ArrayList<>(spec.packages().values());
    abandoned.addAll(abandoned(target.id(), target.packages(), revisions));
    return toBuilder()
        .spec(spec.toBuilder().packages(target.packages()).build())
        .rollback(new Rollback(Rollback.Kind.AUTOMATIC, abandoned))
        .build();
  }

  /// The view to use if the revision to roll back to no longer exists. It reports a spec problem,
  /// which stops all work, so that the failed revision does not resume. A NodeWright that is being
  /// deleted continues with the spec's packages, because a foreground deletion removes the
  /// revisions first.
  private NodeWrightView withoutRollbackTarget() {
    if (deleting) {
      return this;
    }
    List<String> problems = new ArrayList<>(specProblems);
    problems.add(
        "spec.packages was rolled back, but the ControllerRevision to return to no longer exists");
    return toBuilder()
        .specProblems(problems)
        .rollback(new Rollback(Rollback.Kind.AUTOMATIC, List.of()))
        .build();
  }

  public NodeWrightView withResourceVersion(String version) {
    return toBuilder().resourceVersion(version).build();
  }

  public NodeWrightViewBuilder toBuilder() {
    return NodeWrightViewBuilder.builder(this);
  }

  /// Whether `pauseAt` or `onFailure` applies, so that the rollout advances only on evidence.
  public boolean guarded() {
    return spec.rollout().mayHalt() && !deleting;
  }
}
