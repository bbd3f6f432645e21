package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.revision.Rollback;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/// The revision that a NodeWright's nodes should have. Its ControllerRevision may not exist yet.
///
/// @param deliveredId the revision that a stage would run now. It differs from `id` while a
///   `configMap` edit has not reached the package's ConfigMap.
/// @param state the state of the revision's current rollout
public record CurrentRevision(
    String id, String deliveredId, RevisionState state, Revisions stored) {
  static CurrentRevision of(
      Revisions stored, NodeWrightView view, PackageTargets targets, Instant now) {
    String id = RevisionId.of(view.spec().packages());
    SortedMap<String, PackageSpec> delivered = new TreeMap<>(view.spec().packages());
    delivered.replaceAll(
        (name, spec) -> {
          SortedMap<String, String> data = targets.delivered().getOrDefault(name, spec).configMap();
          return data.equals(spec.configMap()) ? spec : spec.withConfigMap(data);
        });
    return new CurrentRevision(id, RevisionId.of(delivered), stored.rollout(id, now), stored);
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
    return rollback.automatic() || (rollback.active() && state.completed() > 0);
  }
}
