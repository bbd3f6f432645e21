package io.nodewright.engine.internal;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.internal.admission.AdmissionCheck;
import io.nodewright.engine.internal.admission.Batches;
import io.nodewright.engine.internal.admission.Checks;
import io.nodewright.engine.internal.admission.NodeQueue;
import io.nodewright.engine.internal.admission.NodeStartThrottle;
import io.nodewright.engine.internal.cache.CachingPlanner;
import io.nodewright.engine.internal.cache.DecisionValidity;
import io.nodewright.engine.internal.cache.PlanCache;
import io.nodewright.engine.internal.control.AttemptLogUpdate;
import io.nodewright.engine.internal.facts.DeletionReadiness;
import io.nodewright.engine.internal.facts.EngineMemory;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.RejectedRequests;
import io.nodewright.engine.internal.facts.RoundPins;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.plan.IdleNodes;
import io.nodewright.engine.internal.plan.NodePlans;
import io.nodewright.engine.internal.plan.PlannedNode;
import io.nodewright.engine.internal.plan.RequeueAfter;
import io.nodewright.engine.internal.plan.cleanup.NodeCleanup;
import io.nodewright.engine.internal.plan.cleanup.OwnedConfigMaps;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.internal.plan.job.AttemptGate;
import io.nodewright.engine.internal.plan.job.NodeOrderAssigner;
import io.nodewright.engine.internal.plan.job.SharedPlanState;
import io.nodewright.engine.internal.plan.node.RuntimeTaintPlanner;
import io.nodewright.engine.internal.report.DriftReport;
import io.nodewright.engine.internal.report.RolloutReport;
import io.nodewright.engine.internal.report.StatusActions;
import io.nodewright.engine.internal.report.StatusReport;
import io.nodewright.engine.internal.report.StatusTruncation;
import io.nodewright.engine.internal.report.UnsupportedNodes;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdicts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// One reconcile of one NodeWright. It derives each node's state from the snapshot, assigns nodes
/// to batches, plans each node's actions, and builds the status.
public final class Reconcile {
  private final ReconcileContext context;
  private final CachingPlanner planner;
  private final Scope scope;
  private final NodeStartThrottle startLimit;
  private final NodeCleanup cleanup;
  private final DriftReport drift;
  private final NodeOrderAssigner orders;
  private final IdleNodes idle;
  private final List<NodeActions> nodeActions = new ArrayList<>();
  private List<Action> own = new ArrayList<>();
  private final List<String> slotsWanted = new ArrayList<>();
  private final SortedSet<String> podsWanted = new TreeSet<>();
  private final Verdicts.Builder verdicts;
  private Optional<AttemptLogUpdate> attempts = Optional.empty();

  /// The result of a reconcile, and how long it can be cached. `own` has the non-node actions.
  public record Result(
      List<NodeActions> nodes,
      List<Action> own,
      List<Verdict> verdicts,
      PublishedStatus status,
      Instant requeueAt,
      SortedSet<String> podsWanted,
      EngineMemory memory,
      List<String> slotsWanted,
      List<DriftFinding> drift,
      boolean workloadsWanted,
      DecisionValidity validity) {}

  public Reconcile(ReconcileContext context, PlanCache cache, int maxStarts) {
    this.startLimit = new NodeStartThrottle(maxStarts);
    this.context = context;
    this.planner = cache.planner(context);
    this.scope = planner.scope();
    this.cleanup = new NodeCleanup(scope);
    this.drift = new DriftReport(scope);
    this.orders = new NodeOrderAssigner(context);
    this.idle = new IdleNodes(context);
    this.verdicts = new Verdicts.Builder((1 + context.packages().size()) * scope.nodes().size());
  }

  public Result run(Checks.Factory factory) {
    NodeWrightView view = context.view();
    if (!view.finalizer()) {
      if (!view.deleting()) {
        own.add(new Action.AddFinalizer(view)); // no node is changed until the finalizer is stored
      }
      return result(view.status(), NodePlans.NONE, false);
    }
    if (new DeletionReadiness(scope).readyToRelease()) {
      return result(finishDeletion(), NodePlans.NONE, false);
    }

    if (cordonMayBeInFlight()) {
      idle.keepTimers();
      return result(view.status(), NodePlans.NONE, true);
    }
    Batches batches = admit(factory.of(scope));
    ConfigDelivery configDelivery = new ConfigDelivery(context, scope);
    NodePlans plans = planNodes(batches, configDelivery);
    planOtherNodes();
    planConfigMaps(configDelivery);
    PublishedStatus status = planOwnWrites(batches, plans, configDelivery);
    return result(status, plans, configDelivery.anyHeld());
  }

  private Batches admit(Checks checks) {
    Batches batches = planner.admit(checks);
    AdmissionCheck.SlotAndPodWatchRequests requests =
        new AdmissionCheck.SlotAndPodWatchRequests(slotsWanted, podsWanted);
    checks.nodes().forEach(check -> check.request(batches, requests));
    return batches;
  }

  private NodePlans planNodes(Batches batches, ConfigDelivery configDelivery) {
    SharedPlanState shared =
        new SharedPlanState(
            configDelivery,
            orders,
            new AttemptGate(context),
            scope.repairRound(),
            new RoundPins(scope),
            new TreeSet<>());
    NodePlans plans = planner.plan(batches, startLimit, shared, idle, verdicts);
    plans.individual().forEach(each -> each.plan().actions().ifPresent(nodeActions::add));
    verdicts.addAll(configDelivery.verdicts());
    RolloutReport.rolledBack(context).ifPresent(verdicts::add);
    attempts =
        Optional.of(
            new AttemptLogUpdate(
                scope,
                context.guarded() ? plans.mayStart() : Set.of(),
                shared.attempts().waiting()));
    return plans;
  }

  /// Plans the nodes on which no package may run: unsupported, new and deselected ones.
  private void planOtherNodes() {
    verdicts.addAll(UnsupportedNodes.verdicts(scope));
    nodeActions.addAll(RuntimeTaintPlanner.newNodes(context, verdicts));
    nodeActions.addAll(cleanup.outOfScope(scope.outside()));
    verdicts.addAll(cleanup.waits());
  }

  private void planConfigMaps(ConfigDelivery configDelivery) {
    if (!context.view().deletingDependents()) {
      own.addAll(new OwnedConfigMaps(context, scope).actions());
    }
    own.addAll(configDelivery.actions());
    own.addAll(orders.confirmClaims(configDelivery));
  }

  private PublishedStatus planOwnWrites(
      Batches batches, NodePlans plans, ConfigDelivery configDelivery) {
    OwnWrites writes = new OwnWrites(scope, batches, plans, attempts.orElseThrow());
    Optional<String> applied = new StatusActions(scope, own).applied(plans.individual());
    PublishedStatus status =
        new StatusReport(scope, planner.order(), plans, batches, configDelivery, drift)
            .derive(writes.outcome(), verdicts.build(), idle.lasting(), applied);
    PublishedStatus stored = StatusTruncation.apply(context, status);
    own = writes.inOrder(stored, own, configDelivery);
    return status.withConditions(stored.conditions());
  }

  /// Whether the status is missing while a write that may cordon a node is in flight. If so, no
  /// node may join a batch yet: without the status's list of batch members, the node being cordoned
  /// would not count against the budget. With `pauseAt`, any write in flight counts, because it may
  /// start work on a node that the step must count.
  private boolean cordonMayBeInFlight() {
    return !context.view().status().namesRevision()
        && scope.nodes().values().stream()
            .anyMatch(
                node ->
                    context.name().equals(context.snapshot().busyNodes().get(node.name()))
                        && ((node.record().touched() && node.drain().needed())
                            || !context.view().spec().rollout().pauseAt().isEmpty()));
  }

  /// Releases every node, then removes the finalizer.
  private PublishedStatus finishDeletion() {
    // Wait for writes in flight: they may add a cordon or Job that would be left behind.
    boolean released = !context.snapshot().busyNodes().containsValue(context.name());
    Set<String> remaining = new TreeSet<>(context.snapshot().busyNodes().keySet());
    for (NodeContext node : cleanup.touchedAnywhere(scope).values()) {
      cleanup.releaseNode(node).ifPresent(nodeActions::add);
      List<Verdict> waits = new ArrayList<>(cleanup.blockingJob(node).stream().toList());
      boolean done = cleanup.released(node);
      RejectedRequests.ofNodeUpdate(node).filter(_ -> !done).ifPresent(waits::add);
      verdicts.addAll(waits);
      if (!done) {
        released = false;
        idle.observeRelease(node, waits).ifPresent(verdicts::add);
        remaining.add(node.name());
      }
    }
    nodeActions.addAll(cleanup.outOfScope(List.of()));
    if (released) {

      own.addAll(new OwnedConfigMaps(context, scope).deleteOrphans());
      context.revision().stored().all().stream()
          .filter(revision -> revision.ownerUid().isEmpty())
          .map(Action.DeleteRevision::new)
          .forEach(own::add);
      own.add(new Action.RemoveFinalizer(context.view()));
      return context.view().status();
    }
    return new StatusActions(scope, own).publishDeletion(verdicts.build(), remaining);
  }

  private Result result(PublishedStatus derived, NodePlans plans, boolean poll) {
    Optional<Verdict> overdue = idle.observeOwn(own);
    PublishedStatus status =
        overdue.map(new StatusActions(scope, own)::publishOverdue).orElse(derived);
    nodeActions.sort(
        Comparator.comparing((NodeActions each) -> !each.inProgress())
            .thenComparing(NodeActions::node));
    EngineMemory.Builder memory = new EngineMemory.Builder();
    memory.putAll(orders.carriedOver());
    memory.putAll(cleanup.carriedOver());
    memory.putAll(idle.carriedOver());
    attempts.ifPresent(each -> memory.putAll(each.carriedOver()));
    for (PlannedNode each : plans.individual()) {
      memory.putAll(each.plan().memory());
      if (each.plan().podsWanted()) {
        podsWanted.add(each.node().name());
      }
    }
    Instant now = context.now();
    DecisionValidity validity =
        new DecisionValidity(
            context.snapshot(),
            now,
            Collections.min(
                List.of(
                    drift.changesAt(),
                    idle.changesAt(),
                    attempts.map(AttemptLogUpdate::changesAt).orElse(Instant.MAX),
                    RequeueAfter.at(scope, plans, poll, startLimit.reached()))));
    return new Result(
        nodeActions,
        OwnWrites.confirmMissingNodes(scope, own),
        overdue.map(this::withVerdict).orElseGet(verdicts::build),
        status,
        validity.requeueAt(now),
        podsWanted,
        memory.build(),
        slotsWanted,
        drift.findings(),
        NodeQueue.needsWorkloads(scope),
        // Don't cache the decision if it polls or was throttled, because its expiry is unknown.
        poll || startLimit.reached()
            ? new DecisionValidity(context.snapshot(), now, now)
            : validity);
  }

  private List<Verdict> withVerdict(Verdict added) {
    return Stream.concat(verdicts.build().stream(), Stream.of(added)).toList();
  }
}
