package io.nodewright.engine.internal.control;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.internal.facts.CurrentRevision;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.revision.AttemptLog;
import io.nodewright.engine.revision.AutomaticRollback;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Decides when `onFailure: Rollback` takes effect, by writing the annotation `rolled-back`, and
/// when that annotation is obsolete.
final class RollbackTrigger {
  /// The tolerance for comparing a node's start time, from the operator's clock, with a Job's, from
  /// the API server's.
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

  private final ReconcileContext context;
  private final CurrentRevision current;

  RollbackTrigger(Scope scope) {

    this.context = scope.context();
    this.current = context.revision();
  }

  /// The write and its event; none if the annotation is up to date.
  ///
  /// @param failures those that stop the rollout
  List<Action> actions(List<NodeFailure> failures) {
    NodeWrightView view = context.view();
    AutomaticRollback stored = view.annotations().automatic();
    if (view.rollback().automatic() || view.deleting() || context.specProblem().isPresent()) {
      return List.of();
    }
    AutomaticRollback rollback = due(failures).orElse(null);
    if (rollback != null && context.allows(Activity.GIVE_UP)) {
      return List.of(
          new Action.RecordRollback(view, rollback),
          context.event(
              EventType.ROLLED_BACK, RolloutControl.rolledBack(rollback, current.stored(), false)));
    }
    // The user may have reverted the spec to the rollback's target. Keep that target, so that the
    // remaining nodes still roll back. Clear the failed revision, so that it can be applied again.
    AutomaticRollback left =
        stored.to().equals(current.id())
            ? new AutomaticRollback("", stored.to(), "")
            : AutomaticRollback.NONE;
    return left.equals(stored) ? List.of() : List.of(new Action.RecordRollback(view, left));
  }

  /// The rollback that these failures call for, even if the NodeWright is paused.
  Optional<AutomaticRollback> due(List<NodeFailure> failures) {
    return current
        .stored()
        .rollbackTarget(current.id())
        .filter(_ -> armed())
        .flatMap(
            target ->
                failures.stream()
                    .filter(each -> causedSince(target, each))
                    .findFirst()
                    .map(each -> new AutomaticRollback(current.id(), target.id(), each.cause())));
  }

  private boolean armed() {
    return context.view().spec().rollout().onFailure() == RolloutSettings.OnFailure.ROLLBACK
        && current.delivered()
        && !current.restores(context.view().rollback());
  }

  /// Whether the changes since `earlier` can have caused the failure. Once the revision has
  /// completed, that is true only of a node that fails while it soaks. One broken host that joins
  /// later must not roll back the fleet.
  private boolean causedSince(RevisionView earlier, NodeFailure failure) {
    if (failure.kind() == NodeFailure.Kind.DELETED) {
      // Wait until the loss is stored, because a cache can lack a Node that exists.
      return !current.complete()
          && current
              .attempts()
              .entries()
              .containsValue(new AttemptLog.Entry(failure.node(), AttemptLog.State.LOST));
    }
    NodeView node = Objects.requireNonNull(context.snapshot().nodes().get(failure.node()));
    NodeRun run = NodeAttempts.run(new NodeContext(context, node));
    if (!run.startedStage() || failure.since().isBefore(run.started().minus(CLOCK_SKEW))) {
      return false;
    }
    String name = failure.packageName();
    if (name.isEmpty()) {
      boolean downBefore =
          !node.ready() && current.attempts().lists(node.uid(), AttemptLog.State.UNHEALTHY_BEFORE);
      return !downBefore
          && (!current.complete() || !run.started().isAfter(current.state().ended()));
    }
    return !current.complete()
        && !Objects.equals(
            earlier.packages().get(name), context.view().spec().packages().get(name));
  }
}
