package io.nodewright.engine.internal.control;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.revision.Approval;
import io.nodewright.engine.revision.AutomaticRollback;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.status.PublishedStatus.CompartmentStatus;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// Decides, from the nodes' attempts, whether a rollout has stopped, is rolled back or is complete.
public final class RolloutControl {

  private final Scope scope;
  private final AttemptLogUpdate attempts;
  private final OnFailureCheck stop;

  /// The `pauseAt` step that is next.
  ///
  /// @param healthy whether its canaries show that the change works
  public record Step(Approval approval, boolean healthy) {}

  /// @param compartments their state after this reconcile
  public RolloutControl(
      Scope scope, AttemptLogUpdate attempts, SortedMap<String, CompartmentStatus> compartments) {
    this.scope = scope;
    this.attempts = attempts;
    this.stop = new OnFailureCheck(scope, compartments);
  }

  public OnFailureCheck stop() {
    return stop;
  }

  public Optional<Step> nextStep() {
    return CanaryProgress.of(scope)
        .map(progress -> new Step(progress.approval(), progress.doubt().isEmpty()));
  }

  /// The status of a rollout whose selected nodes have nothing left to run.
  public Status outcome() {
    if (!stop.failures().isEmpty()) {
      return Status.ERRORING;
    }
    return attempts.anyOpen() ? Status.IN_PROGRESS : Status.COMPLETE;
  }

  /// The write that begins or ends a rollback by `onFailure`, with its event; usually none.
  public List<Action> rollbackActions() {
    return new RollbackTrigger(scope).actions(stop.failures());
  }

  /// The writes of the revisions. A minority of ignored or tainted nodes does not keep a revision
  /// from completing: one dead node would otherwise make every later rollback skip it.
  ///
  /// @param blocked how many of the nodes that are not `complete` are blocked
  public List<Action> revisionActions(int complete, int blocked) {
    boolean completed =
        complete + blocked == scope.nodes().size()
            && complete > blocked
            && scope.context().revision().delivered()
            && outcome() == Status.COMPLETE;
    return RevisionActions.of(scope, attempts, completed ? complete : 0);
  }

  /// Describes a rollback by `onFailure`.
  public static String rolledBack(
      AutomaticRollback rollback, Revisions revisions, boolean finished) {
    return "revision %s %s rolled back to revision %s because %s"
        .formatted(
            name(rollback.from(), revisions),
            finished ? "was" : "is being",
            name(rollback.to(), revisions),
            rollback.cause());
  }

  private static String name(String id, Revisions revisions) {
    return revisions.find(id).map(each -> Long.toString(each.number())).orElse(id);
  }
}
