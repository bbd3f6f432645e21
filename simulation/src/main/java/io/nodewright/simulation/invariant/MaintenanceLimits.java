package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.value.Absent;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.simulation.scenario.Maintenance;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Each new cordon respects the budget (V-unavailable), topology (V-topology) and windows
/// (V-window) of the node's MaintenancePolicies. This reads the nodes, never the operator's slots.
/// A node that is soaking or unhealthy counts as unavailable. One with the runtime-required taint
/// is exempt.
final class MaintenanceLimits implements Invariant {
  private final Maintenance maintenance;
  private final Windows windows;
  private final ReturnedNodes returned;

  /// Nodes that were cordoned while exempt. They took no slot, so no other cordon waited for them.
  private final Set<String> exempt = new HashSet<>();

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
      return limit.selects(zone);
    }
  }

  MaintenanceLimits(Scenario scenario, Windows windows) {
    maintenance = scenario.maintenance();
    this.windows = windows;
    returned = new ReturnedNodes(Lag.clock(scenario));
  }

  @Override
  public String id() {
    return "V-unavailable";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (maintenance.limits().isEmpty()) {
      return;
    }
    moment
        .createdJob(change)
        .map(JobFacts::key)
        .filter(job -> job.stage().isInterrupt() && !exempt.contains(job.node()))
        .ifPresent(job -> returned.interrupted(job.node()));
    if (change.before() instanceof Node && change.after() == null) {
      returned.release(change.name());
    }
    if (!(change.after() instanceof Node stored)) {
      return;
    }
    Facts after = Facts.of(stored);
    Facts before = change.before() instanceof Node old ? Facts.of(old) : after;
    track(stored, before, after, moment.at());
    if (!Moment.byOperator(change)) {
      if (!before.equals(after)) {
        foreignChanges.put(change.name(), moment.at());
      }
    } else if (after.cordonedByUs()
        && !before.cordonedByUs()
        && !before.unavailable()
        && !exempt.contains(change.name())
        && known(moment, change.name())) {
      maintenance.limits().stream()
          .filter(after::under)
          .forEach(limit -> check(limit, change.name(), after.zone(), moment, findings));
    }
  }

  private void track(Node node, Facts before, Facts after, Instant at) {
    String name = node.getMetadata().getName();
    returned.observeHealth(node, at);
    if (!after.cordonedByUs()) {
      exempt.remove(name);
    } else if (GateKept.gated(node)) {
      exempt.add(name);
    }
    if (after.ignored() || exempt.contains(name) || !before.zone().equals(after.zone())) {
      returned.release(name);
    } else if (before.cordonedByUs() && !after.cordonedByUs()) {
      returned.uncordoned(name, at);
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
              if (!facts.under(limit) || !known(moment, name) || exempt.contains(name)) {
                return;
              }
              boolean recovering = returned.holdsSlot(name, limit, moment);
              if (facts.unavailable() || recovering) {
                unavailable.add(name);
              }
              if (recovering || (facts.unavailable() && facts.cordonedByUs() && !facts.ignored())) {
                zones.add(facts.zone());
              }
            });
    String prefix = "%s is cordoned under %s: ".formatted(cordoned, limit);
    List.of(id(), "V-topology", "V-window").forEach(findings::checked);
    boolean limited = !returned.mayBeUnhealthy(cordoned, moment);
    if (limited && unavailable.size() > limit.maxUnavailable()) {
      findings.violated(
          id(), moment.at(), prefix + unavailable + " are unavailable, soaking or unhealthy");
    }
    if (limited && zones.size() > limit.maxZones()) {
      findings.violated("V-topology", moment.at(), prefix + zones + " are disrupted");
    }
    if (!windows.mayBeOpen(moment.decidedAt(), moment.decidedAt())) {
      findings.violated("V-window", moment.at(), prefix + "no window is open");
    }
  }
}
