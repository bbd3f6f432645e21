package io.nodewright.cli.plan;

import io.nodewright.api.node.NodePatches;
import io.nodewright.engine.Decision;
import io.nodewright.engine.Engine;
import io.nodewright.engine.maintenance.Allocation;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/// The MaintenancePolicies of a forecast. Their health checks are assumed to pass.
final class MaintenanceModel {
  private final SnapshotCachingMap<MaintenancePolicyView> policies = new SnapshotCachingMap<>();
  private Instant deadline = Instant.MAX;

  SortedMap<String, MaintenancePolicyView> all() {
    return policies.all();
  }

  /// Adds a policy or replaces its spec and override.
  void apply(MaintenancePolicyView wanted) {
    MaintenancePolicyView before = policies.find(wanted.name()).orElse(wanted);
    policies.put(wanted.name(), wanted.withStatus(before.status()));
  }

  /// Has the engine assign slots (permits to disrupt a node) from the policies' budgets, and stores
  /// the result. Returns whether anything changed.
  boolean allocate(
      FleetSnapshot snapshot, NodeModel nodes, Collection<Decision> decisions, Instant now) {
    Map<String, List<String>> wanted =
        decisions.stream().collect(Collectors.toMap(Decision::nodeWright, Decision::slotsWanted));
    Allocation allocation = Engine.allocate(snapshot, wanted, Map.of(), now);
    allocation.updates().forEach(policy -> policies.put(policy.name(), policy));
    allocation
        .unverified()
        .forEach(
            (name, pending) -> nodes.patch(name, NodePatches.unverified(nodes.get(name), pending)));
    deadline = allocation.requeueAt();
    return !allocation.updates().isEmpty() || !allocation.unverified().isEmpty();
  }

  /// The next time at which a slot's soak time or deadline ends; empty if there is none.
  Optional<Instant> nextSlotExpiry(Instant now) {
    return all().values().stream()
        .flatMap(
            policy -> policy.status().slots().values().stream().map(slot -> expiry(policy, slot)))
        .filter(time -> time.isAfter(now) && time.isBefore(Instant.MAX))
        .min(Comparator.naturalOrder());
  }

  /// The names of the policies that select the node.
  List<String> selecting(NodeView node) {
    return all().values().stream()
        .filter(policy -> policy.spec().nodeSelector().matches(node.labels()))
        .map(MaintenancePolicyView::name)
        .toList();
  }

  MaintenancePolicyView get(String name) {
    return policies.find(name).orElseThrow();
  }

  /// Converts each percentage `maxUnavailable` to a node count, so that it does not shrink when a
  /// [NodeSample] hides nodes.
  void resolveBudgets(Collection<NodeView> nodes) {
    for (MaintenancePolicyView policy : all().values()) {
      Guardrails spec = policy.spec();
      if (spec.maxUnavailable() instanceof Budget.Percent percent) {
        int selected =
            (int) nodes.stream().filter(node -> spec.nodeSelector().matches(node.labels())).count();
        apply(
            new MaintenancePolicyView(
                policy.name(),
                policy.uid(),
                policy.resourceVersion(),
                policy.generation(),
                spec.toBuilder()
                    .maxUnavailable(new Budget.Count(percent.ceiling(selected)))
                    .build(),
                policy.problems(),
                policy.override(),
                policy.status(),
                policy.readError()));
      }
    }
  }

  private Instant expiry(MaintenancePolicyView policy, MaintenanceSlot slot) {
    return switch (slot.phase()) {
      case SOAKING -> slot.since().plus(policy.spec().soak());
      case REVOKED, MISSING -> deadline;
      case CLAIMED, WORKING, UNHEALTHY -> Instant.MAX;
    };
  }
}
