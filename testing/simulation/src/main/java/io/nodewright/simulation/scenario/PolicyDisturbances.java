package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.List;

/// Adds the cases that a MaintenancePolicy must handle: unhealthy nodes, nodes that an autoscaler
/// removes, control-plane nodes, and nodes that are auto-tainted while they run workloads.
record PolicyDisturbances(
    SeededRandom random, Scenario base, List<Scenario.NodePlan> nodes, List<Disturbance> all) {

  private static final Duration SETUP = Duration.ofSeconds(3);

  void add() {
    for (int i = 0; i < 2; i++) {
      String node = node("unhealthy " + i);
      Duration from = time(Duration.ZERO, "fails " + i);
      at(from.dividedBy(2), new UserAction.FailHealthCheck(node, true));
      at(time(from, "recovers " + i), new UserAction.FailHealthCheck(node, false));
    }
    if (random.roll(3, "departure") == 0) {
      Duration from = time(Duration.ZERO, "tainted");
      at(from.dividedBy(2), new UserAction.TaintForRemoval(node("departing")));
      at(time(from, "removed"), new UserAction.RemoveNode(node("departing")));
    }
    boolean controlPlane = random.roll(3, "control plane") == 0;
    boolean autoTaint = random.roll(3, "auto-taint") == 0;
    if (controlPlane || autoTaint) {
      // Delay the operator, so that the labels and workloads exist before it starts.
      at(Duration.ZERO, new UserAction.KillOperator(Duration.ofSeconds(8)));
    }
    if (controlPlane) {
      nodes.stream()
          .limit(3)
          .forEach(
              node ->
                  at(
                      SETUP,
                      new UserAction.Relabel(
                          node.name(), "node-role.kubernetes.io/control-plane", "true")));
    }
    if (autoTaint) {
      at(
          SETUP,
          new UserAction.SetRuntimeRequired(
              base.nodeWrights().getFirst().getMetadata().getName(), true, true, false));
    }
  }

  private String node(String key) {
    return random.pick(nodes, key).name();
  }

  private Duration time(Duration from, String key) {
    return random.between(from, base.faultsEnd(), key);
  }

  private void at(Duration time, UserAction action) {
    all.add(new Disturbance.TimedAction(Disturbance.nextId(all), time, action));
  }
}
