package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.maintenance.HealthFacts;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.maintenance.Window;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.SortedMap;

final class PolicyStatuses {

  private PolicyStatuses() {}

  static MaintenanceStatus of(
      PolicyLedger ledger, HealthFacts health, SortedMap<String, Long> turns, Instant now) {
    MaintenancePolicyView policy = ledger.policy();
    PolicyLedger.Usage usage = ledger.usage();
    Conditions conditions =
        new Conditions(
            policy.status().conditions(), policy.generation(), now.truncatedTo(ChronoUnit.SECONDS));
    Optional<Reason> obstacle =
        ledger
            .obstacleForAll()
            .or(() -> usage.full() ? Optional.of(Reason.MAINTENANCE_BUDGET) : Optional.empty());
    conditions.set(
        MaintenanceStatus.ALLOWED,
        obstacle.isEmpty(),
        obstacle.map(Reason::word).orElse(ledger.overridden() ? "Overridden" : "Open"),
        ledger.hold(obstacle.orElse(Reason.MAINTENANCE_BUDGET)).cause());
    health(conditions, health);
    matches(conditions, policy, usage);
    if (ledger.overridden()) {
      conditions.set(
          MaintenanceStatus.OVERRIDDEN, true, "OverrideActive", policy.override().describe());
    }
    Window.State window = Window.stateOf(policy.spec().windows(), now);
    return new MaintenanceStatus(
        usage.slots(),
        turns,
        usage.selected(),
        usage.unavailable().size(),
        usage.limit(),
        window.open() ? Instant.MAX : window.until(),
        conditions.all(),
        Window.nextOpenings(policy.spec().windows(), now));
  }

  private static void health(Conditions conditions, HealthFacts health) {
    boolean healthy = health.failure().isEmpty();
    conditions.set(
        MaintenanceStatus.HEALTHY,
        healthy,
        healthy ? "ChecksPassed" : "CheckFailed",
        healthy ? "no cluster-wide check is failing" : health.failure());
    if (health.trial().tried()) {
      boolean passes = health.trial().failure().isEmpty();
      conditions.set(
          MaintenanceStatus.CHECKS_PASS,
          passes,
          passes ? "PassedOnNode" : "FailedOnAllNodes",
          passes ? "each node check passes on a selected node" : health.trial().failure());
    }
  }

  private static void matches(
      Conditions conditions, MaintenancePolicyView policy, PolicyLedger.Usage usage) {
    String key = policy.spec().topologyKey();
    int without = key.isEmpty() ? 0 : usage.selected() - usage.withTopologyKey();
    if (usage.selected() == 0) {
      conditions.set(
          MaintenanceStatus.MATCHED,
          false,
          "NoNodesSelected",
          "spec.nodeSelector matches no node, so the policy protects none");
    } else if (without == usage.selected()) {
      conditions.set(
          MaintenanceStatus.MATCHED,
          false,
          "TopologyKeyMissing",
          "spec.topology limits nothing, because no selected node has the label " + key);
    } else {
      conditions.set(
          MaintenanceStatus.MATCHED,
          true,
          "NodesSelected",
          "%d node(s) are selected%s"
              .formatted(
                  usage.selected(),
                  without == 0
                      ? ""
                      : "; %d without the label %s form one domain".formatted(without, key)));
    }
  }
}
