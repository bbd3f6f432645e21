package io.nodewright.cli.plan;

import io.nodewright.api.node.NodePatches;
import io.nodewright.engine.Decision;
import io.nodewright.engine.Engine;
import io.nodewright.engine.maintenance.Allocation;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Instant;
import java.util.Collection;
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

  /// When to reevaluate the policies. Empty if there is no future window opening or slot expiry to
  /// wait for.
  Optional<Instant> nextOpening() {
    return Optional.of(deadline)
        .filter(time -> time.isBefore(Instant.MAX))
        .filter(_ -> all().values().stream().anyMatch(policy -> opensLater(policy.status())));
  }

  /// Reports the health checks that the forecast assumes to pass, and those that currently fail.
  void reportHealthChecks(PlanWarnings notices) {
    for (MaintenancePolicyView policy : all().values()) {
      if (policy.spec().nodeChecks().isEmpty() && policy.spec().prometheusChecks().isEmpty()) {
        continue;
      }
      String subject = "Health checks of MaintenancePolicy " + policy.name();
      notices.skip(subject, "assumed to pass");
      policy
          .status()
          .condition(MaintenanceStatus.CHECKS_PASS)
          .filter(each -> !each.holds())
          .ifPresent(each -> notices.warn(subject + ": " + each.message()));
      if (!policy.status().healthFailure().isEmpty()) {
        notices.warn(subject + " hold disruptions now: " + policy.status().healthFailure());
      }
      policy
          .status()
          .slots()
          .forEach(
              (node, slot) -> {
                if (slot.phase() == MaintenanceSlot.Phase.UNHEALTHY) {
                  notices.warn(
                      "%s hold the slot of %s now: %s".formatted(subject, node, slot.message()));
                }
              });
    }
  }

  private static boolean opensLater(MaintenanceStatus status) {
    return status.nextWindow().isBefore(Instant.MAX)
        || status.slots().values().stream()
            .map(MaintenanceSlot::phase)
            .anyMatch(
                phase ->
                    phase == MaintenanceSlot.Phase.SOAKING
                        || phase == MaintenanceSlot.Phase.REVOKED
                        || phase == MaintenanceSlot.Phase.MISSING);
  }
}
