package io.nodewright.simulation.invariant;

import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.MaintenanceCalendar;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// When the windows of a scenario's MaintenancePolicies are open: by schedule, unless a user has
/// closed them or overridden a policy.
final class WindowSchedule {

  private final MaintenanceCalendar night;
  private final Duration skew;
  private final Duration lag;

  /// The periods in which a user keeps the windows closed, as a map from start to end.
  private final NavigableMap<Instant, Instant> closed = new TreeMap<>();

  private final List<Overridden> overrides = new ArrayList<>();

  private record Overridden(UserAction.OverridePolicy command, Instant from) {}

  WindowSchedule(Scenario scenario) {
    night = scenario.maintenance().night();
    skew = LagBounds.clock(scenario);
    lag = LagBounds.of(scenario);
    Instant faultsEnd = scenario.begin().plus(scenario.faultsEnd());
    for (Disturbance each :
        scenario.disturbances().stream().sorted(Comparator.comparing(Disturbance::from)).toList()) {
      if (each
          instanceof
          Disturbance.TimedAction(int _, var from, UserAction.CloseWindows(boolean on))) {
        Instant at = scenario.begin().plus(from);
        boolean open = closed.isEmpty() || !closed.lastEntry().getValue().isAfter(at);
        if (on && open) {
          closed.put(at, faultsEnd);
        } else if (!on && !open) {
          closed.put(closed.lastKey(), at);
        }
      } else if (each
          instanceof Disturbance.TimedAction(int _, var from, UserAction.OverridePolicy command)) {
        overrides.add(new Overridden(command, scenario.begin().plus(from)));
      }
    }
  }

  /// The overrides that the operator may have seen in effect at any time in that period.
  Stream<UserAction.OverridePolicy> overrides(Instant from, Instant to) {
    return overrides.stream()
        .filter(each -> !each.from().isAfter(to))
        .filter(each -> each.from().plus(each.command().lasts()).plus(skew).isAfter(from))
        .map(Overridden::command);
  }

  boolean mayBeOverridden(String policy, Instant from, Instant to) {
    return overrides(from, to).anyMatch(each -> each.policy().equals(policy));
  }

  boolean mayBeClosed(Instant at) {
    var closure = closed.floorEntry(at);
    return !night.openDuring(at.plus(skew), at.plus(skew))
        || (closure != null && closure.getValue().plus(lag).isAfter(at));
  }

  /// Whether the operator may have seen an open window at any time in that period.
  boolean mayBeOpen(Instant from, Instant to) {
    var closure = closed.lowerEntry(from.minus(lag));
    return night.openDuring(from.minus(skew), to.plus(skew))
        && (closure == null || !closure.getValue().isAfter(to));
  }
}
