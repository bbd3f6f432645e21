package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.rollout.Scheduling;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Adds `strategy`, `nodeOrder` and `groupBy` to a scenario, and may edit them in mid-rollout.
final class SchedulingGenerator {
  private SchedulingGenerator() {}

  static Scenario extend(SeededRandom random, Scenario base) {
    List<Disturbance> all = new ArrayList<>(base.disturbances());
    for (NodeWright each : base.nodeWrights()) {
      String name = each.getMetadata().getName();
      SeededRandom own = random.part(name);
      for (int edit = 0; edit <= own.roll(2, "edits"); edit++) {
        Scheduling scheduling =
            new Scheduling(
                own.roll(4, "rolling", edit) > 0,
                own.roll(3, "order", edit) > 0,
                own.roll(2, "groups", edit) > 0 ? "zone" : "");
        Duration time =
            edit == 0 ? Duration.ZERO : own.between(Duration.ZERO, base.faultsEnd(), "at", edit);
        all.add(
            new Disturbance.TimedAction(
                Disturbance.nextId(all), time, new UserAction.SetScheduling(name, scheduling)));
      }
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return base.with(all);
  }
}
