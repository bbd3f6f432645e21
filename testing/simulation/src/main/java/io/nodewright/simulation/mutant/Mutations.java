package io.nodewright.simulation.mutant;

import io.nodewright.engine.Decision;
import io.nodewright.engine.DecisionCache;
import io.nodewright.engine.Engine;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Wraps the engine, altering its snapshots or decisions to undo a safeguard.
final class Mutations {

  private final Engine engine = new Engine();

  private final DrainMutations drains;
  private final RolloutMutations rollouts;
  private final RecordMutations records;
  private final InspectionMutations inspections;
  private final EvidenceMutations evidence;
  private final Safeguards safeguards;

  Mutations(Safeguards safeguards) {
    this.safeguards = safeguards;
    this.evidence = new EvidenceMutations(safeguards);
    this.drains = new DrainMutations(safeguards);
    this.rollouts = new RolloutMutations(safeguards);
    this.records = new RecordMutations(safeguards);
    this.inspections = new InspectionMutations(safeguards);
  }

  Decision decide(
      FleetSnapshot all, String nodeWright, Instant now, DecisionCache memory, int maxStarts) {
    FleetSnapshot seen =
        records.seen(
            rollouts.seen(
                drains.seen(inspections.seen(evidence.seen(all, nodeWright), nodeWright)),
                nodeWright),
            nodeWright);
    if (!safeguards.on(Safeguard.SLOT_KEPT)) {
      seen = BudgetAndReadyMutations.freeingSlots(seen);
    }
    Decision decision =
        inspections.decision(
            drains.decision(engine.decide(seen, nodeWright, now, memory, maxStarts)));
    decision = new ReleaseMutations(safeguards).decision(seen, evidence.decision(seen, decision));
    if (!safeguards.on(Safeguard.MEMBERSHIP_BEFORE_WORK)) {
      decision = withoutWaitingForMembership(seen, decision, now);
    }
    if (!safeguards.on(Safeguard.READY_AFTER_CONFIG)) {
      decision = BudgetAndReadyMutations.readyByRecords(decision);
    }
    if (!safeguards.on(Safeguard.CONFIG_GATE)) {
      decision = withConfigAtOnce(seen, decision);
    }
    if (!safeguards.on(Safeguard.FINALIZER_LAST)) {
      decision = withFinalizerAtOnce(seen, decision);
    }
    if (!safeguards.on(Safeguard.STATUS_SKIPPED_WHEN_EQUAL)) {
      decision = withStatusAlways(seen, decision);
    }
    if (!safeguards.on(Safeguard.CONFIRMED_ABSENCE)) {
      decision =
          without(
              decision,
              action ->
                  action instanceof Action.ConfirmGone || action instanceof Action.ConfirmPods);
    }
    if (!safeguards.on(Safeguard.IDLE_TIMERS)) {
      decision = decision.toBuilder().emittedEvents(new TreeMap<>()).build();
    }
    if (!safeguards.on(Safeguard.CONFIRMED_NODE)) {
      decision = without(decision, action -> action instanceof Action.ConfirmNode);
    }
    if (!safeguards.on(Safeguard.RECORD_BEFORE_MARKER)) {
      decision = withFirst(decision, action -> action instanceof Action.MarkJobProcessed);
    }
    if (!safeguards.on(Safeguard.ENTRY_BEFORE_JOB)) {
      decision =
          withFirst(
              decision,
              action ->
                  action instanceof Action.CreateStageJob
                      || action instanceof Action.WriteNodeMetadata);
    }
    return decision;
  }

  /// Starts stages one reconcile early, before the batch membership that allows them is stored.
  private Decision withoutWaitingForMembership(FleetSnapshot seen, Decision decision, Instant now) {
    for (Action action : decision.own()) {
      if (action instanceof Action.WriteStatus write) {
        NodeWrightView view = write.seen();
        SortedMap<String, NodeWrightView> views = new TreeMap<>(seen.nodeWrights());
        views.put(
            view.name(), RolloutMutations.copy(view, view.disabled(), view.spec(), write.status()));
        Decision next = engine.decide(with(seen, views), view.name(), now);
        return with(decision, next.nodes(), decision.own());
      }
    }
    return decision;
  }

  private static FleetSnapshot with(FleetSnapshot seen, SortedMap<String, NodeWrightView> views) {
    return with(seen, seen.nodes(), views);
  }

  static FleetSnapshot with(
      FleetSnapshot seen,
      SortedMap<String, NodeView> nodes,
      SortedMap<String, NodeWrightView> views) {
    return seen.toBuilder().nodes(nodes).nodeWrights(views).build();
  }

  private static Decision without(Decision decision, Predicate<Action> left) {
    return with(
        decision,
        decision.nodes().stream()
            .map(
                each ->
                    new NodeActions(each.node(), each.inProgress(), without(each.actions(), left)))
            .toList(),
        without(decision.own(), left));
  }

  private static List<Action> without(List<Action> actions, Predicate<Action> left) {
    return actions.stream().filter(left.negate()).toList();
  }

  private static Decision withConfigAtOnce(FleetSnapshot seen, Decision decision) {
    NodeWrightView view = seen.nodeWrights().get(decision.nodeWright());
    if (view == null || view.deleting()) {
      return decision;
    }
    List<Action> own = new ArrayList<>(decision.own());
    own.removeIf(action -> action instanceof Action.ReplaceConfigMap);
    for (ConfigMapView map : seen.configMaps().values()) {
      PackageSpec spec = view.spec().packages().get(map.ref().name());
      if (map.nodeWright().equals(view.name())
          && spec != null
          && spec.ref().equals(map.ref())
          && !spec.configMap().equals(map.data())) {
        own.add(new Action.ReplaceConfigMap(map, view, spec));
      }
    }
    return with(decision, decision.nodes(), own);
  }

  private static Decision withFinalizerAtOnce(FleetSnapshot seen, Decision decision) {
    NodeWrightView view = seen.nodeWrights().get(decision.nodeWright());
    return view == null || !view.deleting() || !view.finalizer()
        ? decision
        : with(decision, decision.nodes(), List.of(new Action.RemoveFinalizer(view)));
  }

  /// Writes the status in every reconcile, even if it is unchanged.
  private static Decision withStatusAlways(FleetSnapshot seen, Decision decision) {
    NodeWrightView view = seen.nodeWrights().get(decision.nodeWright());
    if (view == null
        || decision.own().stream().anyMatch(action -> action instanceof Action.WriteStatus)) {
      return decision;
    }
    List<Action> own = new ArrayList<>(decision.own());
    own.add(
        new Action.WriteStatus(
            RolloutMutations.copy(view, view.disabled(), view.spec(), PublishedStatus.NONE),
            decision.status(),
            false));
    return with(decision, decision.nodes(), own);
  }

  /// Moves the matching actions to the front of each node's action sequence.
  private static Decision withFirst(Decision decision, Predicate<Action> first) {
    List<NodeActions> lists =
        decision.nodes().stream()
            .map(
                list -> {
                  List<Action> actions = new ArrayList<>();
                  list.actions().stream().filter(first).forEach(actions::add);
                  list.actions().stream().filter(first.negate()).forEach(actions::add);
                  return new NodeActions(list.node(), list.inProgress(), actions);
                })
            .toList();
    return with(decision, lists, decision.own());
  }

  static Decision with(Decision decision, List<NodeActions> nodes, List<Action> own) {
    return decision.toBuilder().nodes(nodes).own(own).build();
  }
}
