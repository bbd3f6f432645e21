package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.AttemptLog;
import io.nodewright.engine.revision.PackageEdits;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.revision.Rollback;
import io.nodewright.engine.revision.RolloutSelector;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The revision that a NodeWright's nodes should have. Its ControllerRevision may not exist yet.
///
/// @param deliveredId the revision that a stage would run now. It differs from `id` while a
///   `configMap` edit has not reached the package's ConfigMap.
/// @param state the state of the revision's current rollout
/// @param equivalents the revisions after which `deliveredId` has nothing to run, itself included
/// @param attempts the log in `state`, unless it is for other packages or no safeguard reads it
public record CurrentRevision(
    String id,
    String deliveredId,
    RevisionState state,
    Revisions stored,
    SortedSet<String> equivalents,
    AttemptLog attempts) {

  static CurrentRevision of(
      FleetSnapshot snapshot, NodeWrightView view, PackageTargets targets, Instant now) {
    Revisions stored = snapshot.revisionsOf(view);
    String id = RevisionId.of(view.spec().packages());
    SortedMap<String, PackageSpec> delivered = new TreeMap<>(view.spec().packages());
    delivered.replaceAll(
        (name, spec) -> {
          SortedMap<String, String> data = targets.delivered().getOrDefault(name, spec).configMap();
          return data.equals(spec.configMap()) ? spec : spec.withConfigMap(data);
        });
    String deliveredId = RevisionId.of(delivered);
    RevisionState state = stored.rollout(id, now);

    if (!view.guarded()) {
      return new CurrentRevision(
          id, deliveredId, state, stored, new TreeSet<>(List.of(deliveredId)), AttemptLog.NONE);
    }
    String logged = state.attempts().revisionId();
    boolean applies =
        logged.equals(deliveredId)
            || stored
                .find(logged)
                .filter(each -> PackageEdits.sameEffect(each.packages(), delivered))
                .isPresent();
    boolean widened =
        !view.rollback().restoring(state)
            && addsNodes(state.selector().selector(), view, targets, snapshot);
    return new CurrentRevision(
        id,
        deliveredId,
        widened ? widened(state, view, now) : state,
        stored,
        stored.equivalents(delivered),
        applies ? state.attempts() : AttemptLog.NONE);
  }

  private static boolean addsNodes(
      LabelSelector before, NodeWrightView view, PackageTargets targets, FleetSnapshot snapshot) {
    LabelSelector after = view.spec().nodeSelector();
    return !before.equals(after)
        && snapshot.nodes().values().stream()
            .filter(node -> !before.matches(node.labels()) && after.matches(node.labels()))
            .anyMatch(node -> !NodePackages.of(targets, node.record(view.name()), true).settled());
  }

  /// The nodes that a selector edit adds get a rollout of their own, which no earlier approval
  /// covers.
  private static RevisionState widened(RevisionState state, NodeWrightView view, Instant now) {
    return state.toBuilder()
        .sequence(state.sequence() + 1)
        .started(now.truncatedTo(ChronoUnit.SECONDS))
        .ended(Instant.EPOCH)
        .result(RevisionState.Result.PROGRESSING)
        .approved("")
        .selector(new RolloutSelector(view.spec().nodeSelector(), true))
        .build();
  }

  public long number() {
    return stored.number(id);
  }

  /// Whether the revision's ControllerRevision records the current rollout.
  public boolean rolloutStored() {
    return stored.find(id).filter(each -> each.state().sequence() == state.sequence()).isPresent();
  }

  public boolean delivered() {
    return deliveredId.equals(id);
  }

  /// Whether the revision's current rollout has completed.
  public boolean complete() {
    return state.result() == RevisionState.Result.COMPLETE;
  }

  /// Whether the nodes are returning to a revision that is known to work. Such a rollout needs no
  /// approval, and is not itself rolled back.
  public boolean restores(Rollback rollback) {
    return rollback.restores(state);
  }
}
