package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceSlot.Phase;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.RolloutNode;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Holds a disruption until every MaintenancePolicy that selects the node has stored a slot for it.
///
/// Only running batch members request slots, so held nodes normally join a batch and queue there.
/// While a compartment has a node that could proceed, its batches skip the held ones instead.
public final class MaintenanceCheck implements AdmissionCheck {
  private static final Set<Reason> OBSTACLES =
      EnumSet.of(
          Reason.MAINTENANCE_POLICY_INVALID,
          Reason.MAINTENANCE_WINDOW,
          Reason.MAINTENANCE_HEALTH,
          Reason.MAINTENANCE_BUDGET,
          Reason.MAINTENANCE_TOPOLOGY);

  private final Scope scope;
  private final List<PolicyLedger> ledgers;
  private final Admission open;
  private final List<Admission> results = new ArrayList<>();
  private final ByName<String> compartmentOf;
  private final SortedSet<String> canProceed = new TreeSet<>();

  /// @param earlier the checks that take precedence
  MaintenanceCheck(Scope scope, List<AdmissionCheck> earlier) {
    this.scope = scope;
    compartmentOf = Batches.compartmentOfEachNode(scope);
    FleetSnapshot seen = scope.context().seen();
    ledgers =
        seen.maintenancePolicies().values().stream()
            .map(
                policy ->
                    new PolicyLedger(
                        policy,
                        policy.status().slots(),
                        policy.status().healthFailure(),
                        seen,
                        scope.context().now()))
            .toList();
    open =
        new Admission.Open(
            ledgers.stream()
                .map(PolicyLedger::validUntil)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX));
    for (int i = 0; i < scope.nodes().size(); i++) {
      NodeContext node = scope.nodes().value(i);
      Admission result =
          governed(node, scope.representatives().value(i)) ? evaluate(node) : Admission.OPEN;
      results.add(result);
      if (!obstructs(result)
          && !canProceed.contains(compartmentOf.value(i))
          && readyToStart(node, earlier)) {
        canProceed.add(compartmentOf.value(i));
      }
    }
  }

  static boolean applies(ReconcileContext context) {
    return context.mayInterrupt() && !context.seen().maintenancePolicies().isEmpty();
  }

  @Override
  public Admission check(NodeContext node) {
    int position = scope.nodes().place(node.name());
    Admission result = results.get(position);
    if (!(result instanceof Held held)) {
      return result;
    }
    boolean othersCanProceed = canProceed.contains(compartmentOf.value(position));
    Effect effect = othersCanProceed && obstructs(held) ? Effect.SKIP : Effect.DELAY;
    return new Held(effect, held.reason(), held.cause(), held.remedy(), held.since(), open.until());
  }

  /// @param alike a node with the same facts, whose derived facts are shared
  private static boolean governed(NodeContext node, NodeContext alike) {
    return (node.member() ? alike.drain().needed() : DisruptiveWork.ahead(alike))
        && !DisruptiveWork.exempt(node.node(), node.context().settings());
  }

  private Admission evaluate(NodeContext node) {
    NodeView view = node.node();
    // A cordon annotation can outlive both the cordon and the slot, as on a node that was ignored.
    boolean cordoned =
        node.record().cordons()
            && (view.unschedulable()
                || ledgers.stream()
                    .allMatch(each -> !each.selects(view) || each.slot(view.name()).isPresent()));
    // A node that somebody returned to service has to be drained again, within a window.
    if (view.unschedulable() && begun(node)) {
      return Admission.OPEN;
    }
    Admission result = open;
    for (PolicyLedger ledger : ledgers) {
      if (!ledger.selects(view)) {
        continue;
      }
      if (cordoned) {
        // Only a closing window stops a drain.
        if (ledger.windowClosed()) {
          return ledger.hold(Reason.MAINTENANCE_WINDOW);
        }
        continue;
      }
      Optional<Reason> obstacle = ledger.obstacle(view);
      if (obstacle.isPresent()) {
        return ledger.hold(obstacle.get());
      }
      if (node.member() && !ledger.granted(view)) {
        result = ledger.hold(Reason.MAINTENANCE_SLOT);
      }
    }
    return result;
  }

  /// The slot remembers a start that the node's state no longer shows, as between two packages.
  private boolean begun(NodeContext node) {
    return DisruptiveWork.begun(node)
        || ledgers.stream()
            .flatMap(ledger -> ledger.slot(node.name()).stream())
            .anyMatch(
                slot ->
                    slot.phase() == Phase.WORKING
                        && slot.nodeWright().equals(node.context().name()));
  }

  private static boolean readyToStart(NodeContext node, List<AdmissionCheck> earlier) {
    return !node.settled() && idle(node) && Holds.of(node, earlier).open();
  }

  private static boolean idle(NodeContext node) {
    return !node.record().cordons()
        && !node.unfinishedJob()
        && RolloutNodes.of(node).outcome() == RolloutNode.Outcome.NONE;
  }

  private static boolean obstructs(Admission result) {
    return result instanceof Held held && OBSTACLES.contains(held.reason());
  }

  private static boolean fromPolicy(Held held) {
    return obstructs(held) || held.reason() == Reason.MAINTENANCE_SLOT;
  }

  /// Whether a MaintenancePolicy is among the holds.
  public static boolean among(Holds holds) {
    return holds.all().stream().anyMatch(MaintenanceCheck::fromPolicy);
  }

  /// Whether batches pass over the node while it waits, undisrupted, for a MaintenancePolicy.
  static boolean skipped(NodeContext node, Holds holds) {
    return holds.all().stream().anyMatch(held -> obstructs(held) && held.effect() == Effect.SKIP)
        && idle(node);
  }

  /// Whether a running batch member needs nothing but its slots to be cordoned.
  static boolean wantsSlot(NodeContext node, Holds holds) {
    return (!node.record().cordons() || among(holds))
        && governed(node, node)
        && holds.all().stream().allMatch(MaintenanceCheck::fromPolicy);
  }

  /// Whether a node may finish although an earlier NodeWright is incomplete on other nodes. That
  /// NodeWright may need this node's slot, so waiting for it could deadlock.
  static boolean passesBarrier(NodeContext node) {
    ReconcileContext context = node.context();
    FleetSnapshot seen = context.seen();
    return node.node().unschedulable()
        && seen.maintenancePolicies().values().stream().anyMatch(policy -> usesBudget(node, policy))
        && seen.nodeWrights().values().stream()
            .filter(other -> other.place().compareTo(context.view().place()) < 0)
            .filter(other -> other.spec().nodeSelector().matches(node.node().labels()))
            .map(
                other ->
                    new NodeContext(new ReconcileContext(seen, other, context.now()), node.node()))
            .allMatch(MaintenanceCheck::finishedHere);
  }

  /// A cordoned node is unavailable even without a slot, as one with the runtime-required taint is.
  private static boolean usesBudget(NodeContext node, MaintenancePolicyView policy) {
    MaintenanceSlot slot = policy.status().slots().get(node.name());
    if (node.record().cordons()) {
      return slot != null || policy.spec().nodeSelector().matches(node.node().labels());
    }
    return slot != null
        && slot.phase() == Phase.WORKING
        && slot.nodeWright().equals(node.context().name());
  }

  private static boolean finishedHere(NodeContext earlier) {
    NodeWrightView view = earlier.context().view();
    return !view.paused()
        && (view.disabled() || earlier.settled() || RolloutNodes.leftAlone(earlier));
  }
}
