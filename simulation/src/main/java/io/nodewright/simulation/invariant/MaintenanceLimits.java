package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.value.Absent;
import io.nodewright.simulation.scenario.Maintenance;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// Each new cordon respects the budget (V-unavailable), topology (V-topology) and windows
/// (V-window) of the node's MaintenancePolicies. This reads the nodes, never the operator's slots.
final class MaintenanceLimits implements Invariant {
  private final Maintenance maintenance;
  private final Duration skew;

  /// When someone else last changed what matters here about each node.
  private final Map<String, Instant> foreignChanges = new HashMap<>();

  private record Facts(String zone, boolean unavailable, boolean cordonedByUs, boolean ignored) {
    static Facts of(Node node) {
      Map<String, String> labels = Absent.map(node.getMetadata().getLabels());
      boolean ready =
          node.getStatus() != null
              && Absent.list(node.getStatus().getConditions()).stream()
                  .anyMatch(
                      each -> each.getType().equals("Ready") && each.getStatus().equals("True"));
      boolean cordoned =
          node.getSpec() != null && Absent.flag(node.getSpec().getUnschedulable(), false);
      return new Facts(
          labels.getOrDefault("zone", ""),
          cordoned || !ready,
          Absent.map(node.getMetadata().getAnnotations()).keySet().stream()
              .anyMatch(key -> key.startsWith(Keys.PREFIX + "cordon_")),
          labels.containsKey(Keys.IGNORE));
    }

    boolean under(Maintenance.Limit limit) {
      return limit.zone().isEmpty() || limit.zone().equals(zone);
    }
  }

  MaintenanceLimits(Scenario scenario) {
    maintenance = scenario.maintenance();
    skew = Lag.clock(scenario);
  }

  @Override
  public String id() {
    return "V-unavailable";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (maintenance.limits().isEmpty() || !(change.after() instanceof Node stored)) {
      return;
    }
    Facts after = Facts.of(stored);
    Facts before = change.before() instanceof Node old ? Facts.of(old) : after;
    if (!Moment.byOperator(change)) {
      if (!before.equals(after)) {
        foreignChanges.put(change.name(), moment.at());
      }
    } else if (after.cordonedByUs()
        && !before.cordonedByUs()
        && !before.unavailable()
        && known(moment, change.name())) {
      maintenance.limits().stream()
          .filter(after::under)
          .forEach(limit -> check(limit, change.name(), after.zone(), moment, findings));
    }
  }

  private boolean known(Moment moment, String node) {
    return !moment.mayBeUnknown(foreignChanges.getOrDefault(node, Instant.MIN));
  }

  private void check(
      Maintenance.Limit limit, String cordoned, String zone, Moment moment, Findings findings) {
    SortedSet<String> unavailable = new TreeSet<>(List.of(cordoned));
    SortedSet<String> zones = new TreeSet<>(List.of(zone));
    moment
        .state()
        .nodes()
        .forEach(
            (name, node) -> {
              Facts facts = Facts.of(node);
              if (facts.under(limit) && facts.unavailable() && known(moment, name)) {
                unavailable.add(name);
                if (facts.cordonedByUs() && !facts.ignored()) {
                  zones.add(facts.zone());
                }
              }
            });
    String prefix = "%s is cordoned under %s: ".formatted(cordoned, limit);
    List.of(id(), "V-topology", "V-window").forEach(findings::checked);
    if (unavailable.size() > limit.maxUnavailable()) {
      findings.violated(id(), moment.at(), prefix + unavailable + " are unavailable");
    }
    if (zones.size() > limit.maxZones()) {
      findings.violated("V-topology", moment.at(), prefix + zones + " are disrupted");
    }
    if (!maintenance
        .night()
        .openDuring(moment.decidedAt().minus(skew), moment.decidedAt().plus(skew))) {
      findings.violated("V-window", moment.at(), prefix + "no window is open");
    }
  }
}
