package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.InterruptionBudget;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Tests a scenario's interruption budget with more nodes than it allows at once. Another
/// controller also taints nodes for a while, as a network agent or an autoscaler does.
final class BudgetGenerator {
  private final SeededRandom random;
  private final Scenario base;

  BudgetGenerator(SeededRandom random, Scenario base) {
    this.random = random;
    this.base = base;
  }

  Scenario scenario() {
    int budget = 1 + random.roll(2, "count");
    List<Scenario.NodePlan> nodes = new ArrayList<>(base.nodes());
    while (nodes.size() < budget + 2) {
      nodes.add(new Scenario.NodePlan("p" + nodes.size(), "east"));
    }
    return new Scenario(
        base.seed(),
        base.settings(),
        nodes,
        base.policies(),
        base.nodeWrights().stream().map(each -> limited(each, budget)).toList(),
        base.workloads(),
        withTaints(nodes),
        base.faultsEnd(),
        base.maintenance());
  }

  private static NodeWright limited(NodeWright from, int count) {
    NodeWright limited = new NodeWright();
    limited.setMetadata(from.getMetadata());
    limited.setSpec(
        NodeWrightSpecs.withRollout(from.getSpec(), new InterruptionBudget(null, count), "", null));
    return limited;
  }

  private List<Disturbance> withTaints(List<Scenario.NodePlan> nodes) {
    List<Disturbance> all = new ArrayList<>(base.disturbances());
    int id = all.stream().mapToInt(Disturbance::id).max().orElse(-1);
    for (Scenario.NodePlan node : nodes) {
      if (random.roll(3, "tainted", node.name()) > 0) {
        Duration from =
            random.between(
                Duration.ofSeconds(1), base.faultsEnd().dividedBy(2), "from", node.name());
        all.add(new Disturbance.TimedAction(++id, from, new UserAction.Taint(node.name(), true)));
        all.add(
            new Disturbance.TimedAction(
                ++id,
                random.between(from, base.faultsEnd(), "to", node.name()),
                new UserAction.Taint(node.name(), false)));
      }
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return all;
  }
}
