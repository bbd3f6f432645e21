package io.nodewright.engine.internal.report;

import io.nodewright.engine.internal.admission.CanaryProgress;
import io.nodewright.engine.internal.admission.OnFailureCheck;
import io.nodewright.engine.internal.facts.CurrentRevision;
import io.nodewright.engine.internal.facts.NodeFailure;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.revision.AutomaticRollback;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.PublishedStatus.CompartmentStatus;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.WaitSummary;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// The part of the status that reports revisions, approvals, and what `onFailure` has done.
public final class RolloutReport {
  private final ReconcileContext context;
  private final OnFailureCheck stop;
  private final Optional<Verdict> awaited;
  private final String pendingApproval;

  /// @param compartments their state after this reconcile
  RolloutReport(
      Scope scope, SortedMap<String, CompartmentStatus> compartments, List<WaitSummary> waits) {
    this.context = scope.context();
    this.stop = new OnFailureCheck(scope, compartments);
    this.awaited =
        waits.stream()
            .map(WaitSummary::first)
            .filter(wait -> wait.reason() == Reason.APPROVAL)
            .findFirst();
    this.pendingApproval =
        awaited
            .flatMap(_ -> CanaryProgress.of(scope))
            .map(progress -> progress.approval().text())
            .orElse("");
  }

  RolloutStatus status() {
    return new RolloutStatus(context.revision().number(), context.revision().id(), pendingApproval);
  }

  List<NodeFailure> failures() {
    return stop.failures();
  }

  /// Why `onFailure` has stopped the rollout; empty if it has not. Also empty while a `configMap`
  /// edit has not reached its ConfigMap, because any failures then belong to the previous revision.
  String stopped() {
    return context.revision().delivered() ? stop.message() : "";
  }

  void addTo(Conditions conditions) {
    if (!stop.toleratedMessage().isEmpty()) {
      conditions.set(RolloutStatus.STOPPED, false, "FailureTolerated", stop.toleratedMessage());
    }
    awaited.ifPresent(
        wait ->
            conditions.set(
                RolloutStatus.AWAITING_APPROVAL,
                true,
                "PauseAt",
                wait.message() + "; " + wait.remedy()));
    rolledBack(context)
        .ifPresent(
            wait ->
                conditions.set(
                    RolloutStatus.ROLLED_BACK,
                    true,
                    "NodeFailed",
                    wait.message() + "; " + wait.remedy()));
  }

  /// The wait reason of a NodeWright whose spec the operator has rolled back.
  public static Optional<Verdict> rolledBack(ReconcileContext context) {
    if (!context.view().rollback().automatic() || context.view().deleting()) {
      return Optional.empty();
    }
    AutomaticRollback rollback = context.view().annotations().automatic();
    CurrentRevision current = context.revision();
    return Optional.of(
        Verdict.onAllNodes(
            "",
            Reason.ROLLED_BACK,
            rolledBack(rollback, current.stored(), current.complete()),
            current.stored().find(rollback.to()).isPresent()
                ? "change spec.packages, or revert it with `kubectl nodewright rollout undo %s`"
                    .formatted(context.name())
                : "restore its ControllerRevisions without their ownerReferences, or revert spec.packages by hand"));
  }

  static String rolledBack(AutomaticRollback rollback, Revisions revisions, boolean finished) {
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
