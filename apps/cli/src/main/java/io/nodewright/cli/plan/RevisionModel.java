package io.nodewright.cli.plan;

import io.nodewright.api.Names;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.revision.AttemptLog;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.SortedMap;

/// The ControllerRevisions of a [ClusterModel].
final class RevisionModel {
  private final SnapshotCachingMap<RevisionView> views = new SnapshotCachingMap<>();

  void add(RevisionView view) {
    views.put(view.name(), view);
  }

  SortedMap<String, RevisionView> all() {
    return views.all();
  }

  void create(Action.CreateRevision action) {
    NodeWrightView owner = action.owner();
    String name = Names.revision(owner.name(), action.id());
    add(
        new RevisionView(
            owner.name(),
            name,
            name,
            "",
            owner.uid(),
            action.number(),
            action.id(),
            owner.spec().packages(),
            action.state()));
  }

  void update(Action.UpdateRevision action) {
    add(action.seen().toBuilder().ownerUid(action.owner().uid()).state(action.state()).build());
  }

  void orphan(Action.OrphanRevision action) {
    add(action.seen().toBuilder().ownerUid("").state(action.state()).build());
  }

  void remove(RevisionView view) {
    views.remove(view.name());
  }

  /// The attempts of the NodeWright's latest rollout.
  AttemptLog attempts(NodeWrightView view) {
    return Revisions.of(all().values(), view.name(), view.uid()).attempts();
  }
}
