package io.nodewright.engine.internal;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.admission.Batches;
import io.nodewright.engine.internal.admission.StoppedCompartmentsBackup;
import io.nodewright.engine.internal.control.AttemptLogUpdate;
import io.nodewright.engine.internal.control.RolloutControl;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.plan.NodePlans;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.internal.report.BatchReport;
import io.nodewright.engine.internal.report.NodeTotals;
import io.nodewright.engine.internal.report.StatusActions;
import io.nodewright.engine.internal.report.StatusChange;
import io.nodewright.engine.internal.report.StatusReport;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.Membership;
import io.nodewright.engine.status.PublishedStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// Decides the writes to the NodeWright and its revisions, and the order in which they run.
final class OwnWrites {

  private final Scope scope;
  private final ReconcileContext context;
  private final BatchReport batches;
  private final StatusReport.Outcome outcome;

  OwnWrites(Scope scope, Batches admitted, NodePlans plans, AttemptLogUpdate attempts) {
    this.scope = scope;
    this.context = scope.context();
    this.batches = new BatchReport(context, admitted);
    NodeTotals nodes = NodeTotals.of(plans.all());
    Membership membership =
        admitted.membership(
            nodes.settled() && !context.view().paused() && !context.policyMissing());
    var compartments = batches.published(membership, plans.all());
    this.outcome =
        new StatusReport.Outcome(
            nodes, membership, compartments, new RolloutControl(scope, attempts, compartments));
  }

  StatusReport.Outcome outcome() {
    return outcome;
  }

  /// All of the NodeWright's own actions, in order.
  ///
  /// @param others the writes of its ConfigMaps, and events that do not depend on the status
  List<Action> inOrder(PublishedStatus status, List<Action> others, ConfigDelivery configDelivery) {
    List<Action> rollback = outcome.control().rollbackActions();
    // Each annotation changes the resourceVersion, so at most one is written, and the status waits.
    Optional<Action> stamp = versionStamp().filter(_ -> rollback.isEmpty());
    Optional<Action> stops =
        rollback.isEmpty() && stamp.isEmpty()
            ? StoppedCompartmentsBackup.update(context.view(), status)
            : Optional.empty();
    StatusChange change = new StatusChange(context.view().status(), status);
    boolean writesStatus = rollback.isEmpty() && stamp.isEmpty() && stops.isEmpty() && change.any();

    List<Action> all = new ArrayList<>();
    stops.ifPresent(all::add); // once a rollback is stored, a backed-up stop must be its own
    all.addAll(
        outcome
            .control()
            .revisionActions(outcome.nodes().complete().size(), outcome.nodes().blocked()));
    all.addAll(rollback);
    stamp.ifPresent(all::add);
    if (writesStatus) {
      all.add(
          new Action.WriteStatus(
              context.view(), status, change.urgent(context.settings().reapplyOnReboot())));
    }
    all.addAll(others);
    if (writesStatus) {
      new StatusActions(scope, all).events(change, status.status(), batches, configDelivery);
    }
    return all;
  }

  private Optional<Action> versionStamp() {
    String version = context.settings().operatorVersion();
    return context.view().operatorVersion().equals(version)
        ? Optional.empty()
        : Optional.of(new Action.StampVersion(context.view(), version));
  }

  /// If the status lists nodes that the cache lacks, prepends an action that confirms their
  /// deletion with a live read. With an incomplete cache, `actions` could apply a `configMap` edit,
  /// drop a batch member or remove the finalizer too early.
  static List<Action> confirmMissingNodes(Scope scope, List<Action> actions) {
    if (actions.isEmpty()) {
      return actions;
    }
    SortedSet<String> missing = new TreeSet<>();
    PublishedStatus before = scope.context().view().status();
    collectMissing(scope, before.nodePriority(), missing);
    collectMissing(scope, before.nodeBootIds(), missing);
    if (missing.isEmpty()) {
      return actions;
    }
    List<Action> all = new ArrayList<>();
    all.add(new Action.ConfirmGone(missing));
    all.addAll(actions);
    return all;
  }

  private static void collectMissing(
      Scope scope, SortedMap<String, ?> names, SortedSet<String> missing) {
    ByName<?> present = scope.index().nodes();
    if (present.placesOf(names).cardinality() == names.size()) {
      return; // fast path: no node is missing
    }
    for (String name : names.keySet()) {
      if (!present.containsKey(name)) {
        missing.add(name);
      }
    }
  }
}
