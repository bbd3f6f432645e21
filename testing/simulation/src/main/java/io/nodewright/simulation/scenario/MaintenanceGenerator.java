package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Adds overlapping MaintenancePolicies, an operator crash and a leader takeover to a scenario.
final class MaintenanceGenerator {
  private static final int MIN_NODES = 5;

  private MaintenanceGenerator() {}

  static Scenario extend(SeededRandom random, Scenario base) {
    List<Scenario.NodePlan> nodes = new ArrayList<>(base.nodes());
    while (nodes.size() < MIN_NODES) {
      nodes.add(new Scenario.NodePlan("p" + nodes.size(), nodes.size() % 2 == 0 ? "east" : "west"));
    }
    MaintenanceSetup maintenance =
        new MaintenanceSetup(
            random.pick(List.of(MaintenanceCalendar.values()), "night"),
            List.of(
                new MaintenanceSetup.MaintenancePolicyPlan(
                        "all",
                        "",
                        1 + random.roll(3, "all"),
                        1 + random.roll(2, "zones"),
                        10 * random.roll(2, "soak"),
                        random.roll(2, "health check") == 0)
                    .varied(random),
                new MaintenanceSetup.MaintenancePolicyPlan(
                        "east", "east", 1 + random.roll(2, "east"), 1, 0)
                    .varied(random)));
    List<Disturbance> disturbances = new ArrayList<>(base.disturbances());
    int id = disturbances.stream().mapToInt(Disturbance::id).max().orElse(-1);
    for (UserAction action :
        List.of(
            new UserAction.KillOperator(Duration.ofSeconds(2)),
            new UserAction.LeaderTakeover(
                Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ZERO))) {
      id++;
      disturbances.add(
          new Disturbance.TimedAction(
              id, random.between(Duration.ZERO, base.faultsEnd().dividedBy(2), "at", id), action));
    }
    new PolicyDisturbances(random, base, nodes, disturbances).add();
    disturbances.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return new Scenario(
        base.seed(),
        base.settings(),
        nodes,
        base.policies(),
        base.nodeWrights(),
        base.workloads(),
        disturbances,
        base.faultsEnd(),
        maintenance);
  }
}
