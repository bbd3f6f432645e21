package io.nodewright.api.internal.edit;

import io.nodewright.engine.revision.Approval;
import io.nodewright.engine.revision.AutomaticRollback;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.Optional;

/// What `rollout approve` would approve.
///
/// @param ofRepairs whether it is for the repair of drift, rather than for the revision
public record PendingApproval(Approval approval, boolean ofRepairs) {

  /// Empty if nothing waits, or if the status is about an earlier spec.
  public static Optional<PendingApproval> of(NodeWrightView view) {
    String specId = RevisionId.of(view.spec().packages());
    AutomaticRollback rollback = view.annotations().automatic();
    String id = rollback.from().equals(specId) ? rollback.to() : specId;
    // An approval for drift repairs has their start time appended to the revision ID.
    return Approval.parse(view.status().rollout().pendingApproval())
        .filter(each -> each.revisionId().startsWith(id))
        .map(each -> new PendingApproval(each, !each.revisionId().equals(id)));
  }
}
