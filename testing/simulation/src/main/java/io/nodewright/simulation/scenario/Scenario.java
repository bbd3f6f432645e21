package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.controller.Workload;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A complete description of one run.
///
/// @param seed the seed that generated the scenario, which also drives all randomness during the
///   run
/// @param workloads empty in scenarios without interrupts
/// @param disturbances sorted by start time
/// @param faultsEnd the time after the start at which all faults end and everything is repaired;
///   timelines show it as "calm"
public record Scenario(
    long seed,
    Settings settings,
    List<NodePlan> nodes,
    List<DeploymentPolicy> policies,
    List<NodeWright> nodeWrights,
    List<Workload> workloads,
    List<Disturbance> disturbances,
    Duration faultsEnd,
    MaintenanceSetup maintenance) {

  /// A scenario without MaintenancePolicies.
  public Scenario(
      long seed,
      Settings settings,
      List<NodePlan> nodes,
      List<DeploymentPolicy> policies,
      List<NodeWright> nodeWrights,
      List<Workload> workloads,
      List<Disturbance> disturbances,
      Duration faultsEnd) {
    this(
        seed,
        settings,
        nodes,
        policies,
        nodeWrights,
        workloads,
        disturbances,
        faultsEnd,
        MaintenanceSetup.NONE);
  }

  public Scenario {
    nodes = List.copyOf(nodes);
    policies = List.copyOf(policies);
    nodeWrights = List.copyOf(nodeWrights);
    workloads = List.copyOf(workloads);
    disturbances = List.copyOf(disturbances);
  }

  /// A copy without the disturbances that have these ids.
  public Scenario without(Set<Integer> ids) {
    return new Scenario(
        seed,
        settings,
        nodes,
        policies,
        nodeWrights,
        workloads,
        disturbances.stream().filter(each -> !ids.contains(each.id())).toList(),
        faultsEnd,
        maintenance);
  }

  /// A copy with other disturbances.
  public Scenario with(List<Disturbance> others) {
    return with(others, faultsEnd);
  }

  /// A copy with other disturbances, and with `faultsEnd` set to `until`.
  public Scenario with(List<Disturbance> others, Duration until) {
    return new Scenario(
        seed, settings, nodes, policies, nodeWrights, workloads, others, until, maintenance);
  }

  /// A copy with a further fault, from the start until the faults end.
  public Scenario withFault(Fault fault) {
    int id = disturbances.stream().mapToInt(Disturbance::id).max().orElse(-1) + 1;
    List<Disturbance> all = new ArrayList<>(disturbances);
    all.addFirst(new Disturbance.FaultWindow(id, Duration.ZERO, faultsEnd, fault));
    return with(all);
  }

  /// Whether a fault of this type is injected at any time.
  public boolean has(Class<? extends Fault> type) {
    return disturbances.stream()
        .anyMatch(
            each ->
                each instanceof Disturbance.FaultWindow window && type.isInstance(window.fault()));
  }

  /// The load balancer, which is there for the whole run if there is one.
  public Optional<Fault.LoadBalancer> loadBalancer() {
    return disturbances.stream()
        .flatMap(
            each ->
                each instanceof Disturbance.FaultWindow(_, _, _, Fault.LoadBalancer balancer)
                    ? Stream.of(balancer)
                    : Stream.empty())
        .findFirst();
  }

  /// How far the clock of a node or an operator process is ahead of the control plane's.
  public Duration clockSkew(String machine) {
    for (Disturbance each : disturbances) {
      if (each instanceof Disturbance.FaultWindow(_, _, _, Fault.SkewedClocks(Duration most))) {
        return new SeededRandom(seed).between(most.negated(), most, "clock", machine);
      }
    }
    return Duration.ZERO;
  }

  /// A node to create.
  ///
  /// @param zone the value of its `zone` label
  public record NodePlan(String name, String zone) {}

  /// The operator's settings that differ between runs.
  public record Settings(
      int backoffLimit,
      Duration stageTimeout,
      Duration ttlSucceeded,
      Duration ttlFailed,
      boolean reapplyOnReboot) {}

  /// The virtual time at which the run starts.
  public Instant begin() {
    return maintenance.night().begin();
  }
}
