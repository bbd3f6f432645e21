package io.nodewright.simulation.scenario;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.simulation.controller.Workload;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Makes a cluster into one in which a [ChangeSequence] is likely to expose bugs. It has packages
/// with config interrupts, often a MaintenancePolicy, and sometimes `sequencing: all` or the
/// runtime-required taint. Most clusters get no other faults, so rollouts advance between changes.
final class ConfigInterruptGenerator {

  private static final List<String> INTERRUPTS =
      List.of("reboot", "reboot", "service", "service", "restartAllServices", "noop");

  private final SeededRandom random;
  private final Scenario base;

  ConfigInterruptGenerator(SeededRandom random, Scenario base) {
    this.random = random;
    this.base = base;
  }

  Scenario scenario() {
    boolean faults = random.roll(3, "faults") == 0;
    MaintenanceSetup maintenance = maintenance();
    List<Disturbance> disturbances = new ArrayList<>(faults ? base.disturbances() : List.of());
    if (maintenance.limits().stream()
        .anyMatch(MaintenanceSetup.MaintenancePolicyPlan::healthCheck)) {
      addUnhealthyNode(disturbances);
    }
    List<NodeWright> nodeWrights =
        base.nodeWrights().stream().limit(2).map(this::configured).toList();
    if (nodeWrights.stream()
        .anyMatch(each -> NullDefaults.flag(each.getSpec().runtimeRequired(), false))) {
      // Add a node that registers already tainted, so it never gets the `autoTaint_` annotation.
      disturbances.add(
          new Disturbance.TimedAction(
              Disturbance.nextId(disturbances),
              random.between(Duration.ZERO, Duration.ofSeconds(30), "joins"),
              new UserAction.AddTaintedNode("j0", "east", false)));
    }
    int grace = random.pick(List.of(5, 15, 30), "grace");
    return new Scenario(
        base.seed(),
        base.settings(),
        base.nodes(),
        base.policies(),
        nodeWrights,
        faults
            ? base.workloads()
            : List.of(new Workload("web", Workload.Type.REPLICAS, 3, 0, grace, false)),
        disturbances,
        base.faultsEnd(),
        maintenance);
  }

  private MaintenanceSetup maintenance() {
    if (random.roll(2, "policy") == 0) {
      return MaintenanceSetup.NONE;
    }
    return new MaintenanceSetup(
        random.roll(4, "scheduled") == 0
            ? MaintenanceCalendar.SPRING_FORWARD
            : MaintenanceCalendar.ORDINARY,
        List.of(
            new MaintenanceSetup.MaintenancePolicyPlan(
                    "all",
                    "",
                    1 + random.roll(2, "unavailable"),
                    1 + random.roll(2, "zones"),
                    random.pick(List.of(0, 10, 40), "soak"),
                    random.roll(3, "health check") == 0)
                .varied(random)));
  }

  private void addUnhealthyNode(List<Disturbance> disturbances) {
    int id = Disturbance.nextId(disturbances);
    String node = random.pick(base.nodes(), "unhealthy").name();
    Duration from = random.between(Duration.ofSeconds(1), Duration.ofSeconds(20), "fails");
    Duration to = random.between(from, base.faultsEnd(), "recovers");
    disturbances.add(
        new Disturbance.TimedAction(id, from, new UserAction.FailHealthCheck(node, true)));
    disturbances.add(
        new Disturbance.TimedAction(id + 1, to, new UserAction.FailHealthCheck(node, false)));
  }

  private NodeWright configured(NodeWright from) {
    String name = from.getMetadata().getName();
    NodeWrightSpec spec =
        NodeWrightSpecs.withPackages(
            from.getSpec(),
            packages -> {
              packages.replaceAll((key, each) -> configured(random.part(name, key), each));
              return packages;
            });
    if (random.roll(4, "barrier", name) == 0) {
      spec = NodeWrightSpecs.withOrder(spec, 10, "all");
    }
    if (random.roll(6, "runtime required", name) == 0) {
      spec = NodeWrightSpecs.withRuntimeRequired(spec, null, true, true, false);
    }
    NodeWright to = new NodeWright();
    to.setMetadata(from.getMetadata());
    to.setSpec(spec);
    return to;
  }

  private static PackageDefinition configured(SeededRandom random, PackageDefinition from) {
    PackageDraft draft =
        PackageDraft.of(from).configKey("a.conf", "first").configKey("b.conf", "first");
    if (random.roll(4, "config interrupt") > 0) {
      draft.configInterrupt(
          random.roll(4, "wildcard") == 0 ? "*.conf" : "a.conf", random.pick(INTERRUPTS, "type"));
    }
    return draft.definition();
  }
}
