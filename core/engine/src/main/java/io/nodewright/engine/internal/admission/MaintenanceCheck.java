package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.facts.DisruptiveWork;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.maintenance.MaintenanceSlot.Phase;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.RolloutNode;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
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
import java.util.stream.Stream;

/// Holds a disruption until every MaintenancePolicy that selects the node has stored a slot for it.
///
/// Only running batch members request slots, so held nodes normally join a batch and queue there.
/// While a compartment has a node that could proceed, its batches skip the held ones instead.
public final class MaintenanceCheck implements AdmissionCheck {
  private static final Set<Reason> OBSTACLES =
      EnumSet.of(
          Reason.MAINTENANCE_POLICY_INVALID,
          Reason.MAINTENANCE_POLICY_UNREADABLE,
          Reason.MAINTENANCE_CONTROL_PLANE,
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
    ControlPlaneLimit controlPlane = new ControlPlaneLimit(seen);
    seen.maintenancePolicies()
        .values()
        .forEach(policy -> controlPlane.count(policy.status().slots()));
    ledgers =
        seen.maintenancePolicies().values().stream()
            .map(
                policy ->
                    new PolicyLedger(
                        policy,
                        policy.status().slots(),
                        policy.status().healthFailure(),
                        controlPlane,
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
          DisruptiveWork.governed(node, scope.representatives().value(i))
              ? evaluate(node)
              : Admission.OPEN;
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

  private Admission evaluate(NodeContext node) {
    NodeView view = node.node();
    // A cordon annotation can outlive both the cordon and the slot, as on a node that was ignored.
    boolean cordoned =
        node.record().cordons()
            && (view.unschedulable()
                || ledgers.stream()
                    .allMatch(each -> !each.selects(view) || each.slot(view.name()).isPresent()));
    // A node that somebody returned to service has to be drained again, within a window.
    if (begun(node)) {
      return Admission.OPEN;
    }
    Admission result = open;
    for (PolicyLedger ledger : ledgers) {
      if (!ledger.selects(view)) {
        continue;
      }
      if (cordoned) {
        Optional<Reason> obstacle = ledger.obstacleToDrain(view);
        if (obstacle.isPresent()) {
          return ledger.hold(obstacle.get(), view);
        }
        continue;
      }
      Optional<Reason> obstacle = ledger.obstacle(view);
      if (obstacle.isPresent()) {
        return ledger.hold(obstacle.get(), view);
      }
      if (node.member() && !ledger.granted(view)) {
        result = ledger.hold(Reason.MAINTENANCE_SLOT, view);
      }
    }
    return result;
  }

  /// Whether disruptive work has begun under the present cordon.
  static boolean begun(NodeContext node) {
    return DisruptiveWork.begun(node) || (node.node().unschedulable() && remembersStart(node));
  }

  /// Earlier operators recorded the start only in the slot.
  private static boolean remembersStart(NodeContext node) {
    return node.context().seen().maintenancePolicies().values().stream()
        .flatMap(policy -> Stream.ofNullable(policy.status().slots().get(node.name())))
        .anyMatch(
            slot ->
                slot.phase() == Phase.WORKING && slot.nodeWright().equals(node.context().name()));
  }

  static boolean readyToStart(NodeContext node, List<AdmissionCheck> earlier) {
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

  /// Whether the allocator applies this hold too, so that the node may queue for a slot.
  private static boolean fromLedger(Held held) {
    return obstructs(held) || held.reason() == Reason.MAINTENANCE_SLOT;
  }

  static boolean fromPolicy(Held held) {
    return fromLedger(held)
        || held.reason() == Reason.OTHER_NODE_UNHEALTHY
        || held.reason() == Reason.DRAIN_POSTPONED;
  }

  /// Whether a MaintenancePolicy is among the holds.
  public static boolean among(Holds holds) {
    return holds.all().stream().anyMatch(MaintenanceCheck::fromPolicy);
  }

  /// Whether batches pass over the node while it waits, undisrupted, for a MaintenancePolicy.
  static boolean skipped(NodeContext node, Holds holds) {
    return holds.all().stream().anyMatch(held -> fromPolicy(held) && held.effect() == Effect.SKIP)
        && idle(node);
  }

  /// Whether a running batch member needs nothing but its slots to be cordoned.
  static boolean wantsSlot(NodeContext node, Holds holds) {
    return (!node.record().cordons() || among(holds))
        && DisruptiveWork.governed(node, node)
        && holds.all().stream().allMatch(MaintenanceCheck::fromLedger);
  }
}
