package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpecBuilder;
import io.nodewright.api.v1alpha1.RolloutOptions;
import io.nodewright.api.v1alpha1.RolloutOptionsBuilder;
import io.nodewright.simulation.controller.Workload;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Adds what other tools do to drains, and `taintPendingNodes`, to a scenario with interrupts.
final class DrainGenerator {

  private DrainGenerator() {}

  static Scenario extend(SeededRandom random, Scenario base) {
    base.nodeWrights().stream()
        .filter(each -> random.roll(3, "taints", each.getMetadata().getName()) > 0)
        .forEach(DrainGenerator::taintPendingNodes);
    Duration end = base.faultsEnd().plusMinutes(random.pick(List.of(0, 3, 15), "longer"));
    List<Disturbance> all = new ArrayList<>(base.disturbances());
    Duration delay = Duration.ofMillis(random.pick(List.of(20, 2_000, 20_000), "delay"));
    List<Fault> faults =
        List.of(
            new Fault.SlowEvictions(Duration.ofSeconds(8)),
            new Fault.ForeignUncordons(delay, false),
            new Fault.ForeignUncordons(delay, true),
            new Fault.PodsForbidden());
    for (int i = 0; i < faults.size(); i++) {
      if (random.roll(i < 2 ? 2 : 5, "has", i) == 0) {
        Duration from =
            random.roll(2, "early", i) == 0
                ? Duration.ZERO
                : random.between(Duration.ZERO, base.faultsEnd(), "from", i);
        all.add(new Disturbance.FaultWindow(Disturbance.nextId(all), from, end, faults.get(i)));
      }
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    List<Workload> workloads = new ArrayList<>(base.workloads());
    if (random.roll(4, "returning") == 0) {
      workloads.add(new Workload("helper", Workload.Type.RETURNING, 1, 0, 5, false));
    }
    return new Scenario(
        base.seed(),
        base.settings(),
        base.nodes(),
        base.policies(),
        base.nodeWrights(),
        workloads,
        all,
        end,
        base.maintenance());
  }

  private static void taintPendingNodes(NodeWright nodeWright) {
    RolloutOptions stored = nodeWright.getSpec().rollout();
    RolloutOptionsBuilder rollout =
        stored == null ? RolloutOptionsBuilder.builder() : RolloutOptionsBuilder.builder(stored);
    nodeWright.setSpec(
        NodeWrightSpecBuilder.builder(nodeWright.getSpec())
            .rollout(rollout.taintPendingNodes(true).build())
            .build());
  }
}
