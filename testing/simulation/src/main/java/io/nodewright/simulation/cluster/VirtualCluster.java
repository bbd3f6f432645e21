package io.nodewright.simulation.cluster;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeSpecBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.nodewright.simulation.controller.DisruptionBudgetController;
import io.nodewright.simulation.controller.GarbageCollector;
import io.nodewright.simulation.controller.JobController;
import io.nodewright.simulation.controller.JobTtlController;
import io.nodewright.simulation.controller.NodeLeases;
import io.nodewright.simulation.controller.NodeLifecycleController;
import io.nodewright.simulation.controller.PodGarbageCollector;
import io.nodewright.simulation.controller.TaintEvictionController;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.node.Machine;
import io.nodewright.simulation.server.Admission;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.time.EventQueue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// A simulated cluster: API server, controllers and machines. It advances only when the event queue
/// runs.
public final class VirtualCluster {

  private final EventQueue queue;
  private final FaultPlan faults;
  private final FaultCounts counts;
  private final ApiServer server;
  private final NodeLeases leases;
  private final DisruptionBudgetController podBudgets;
  private final SortedMap<String, Machine> machines = new TreeMap<>();

  /// Creates a cluster with running controllers and no machines.
  public VirtualCluster(
      EventQueue queue, FaultPlan faults, FaultCounts counts, Admission admission) {
    this.queue = queue;
    this.faults = faults;
    this.counts = counts;
    this.server = new ApiServer(queue, admission);
    this.leases = new NodeLeases(queue);
    JobController.start(queue, server, faults, counts);
    PodGarbageCollector.start(queue, server);
    this.podBudgets = new DisruptionBudgetController(queue, server);
    GarbageCollector.start(queue, server);
    JobTtlController.start(queue, server);
    NodeLifecycleController.start(queue, server, leases);
    TaintEvictionController.start(queue, server);
  }

  public ApiServer server() {
    return server;
  }

  public DisruptionBudgetController podBudgets() {
    return podBudgets;
  }

  /// All machines by name, including those that are powered off.
  public SortedMap<String, Machine> machines() {
    return Collections.unmodifiableSortedMap(machines);
  }

  /// Adds a machine and boots it.
  public Machine addMachine(String name, Map<String, String> labels) {
    return addMachine(name, labels, List.of());
  }

  /// Adds and boots a machine whose kubelet registers its Node with the given taints.
  public Machine addMachine(String name, Map<String, String> labels, List<Taint> taints) {
    return addMachine(
        new NodeBuilder()
            .withNewMetadata()
            .withName(name)
            .withLabels(labels)
            .endMetadata()
            .withSpec(taints.isEmpty() ? null : new NodeSpecBuilder().withTaints(taints).build())
            .build());
  }

  /// Adds and boots a machine whose kubelet registers the given Node.
  public Machine addMachine(Node template) {
    Machine machine = new Machine(template, server, queue, faults, counts, leases);
    machines.put(machine.name(), machine);
    machine.powerOn();
    return machine;
  }

  /// Powers a machine off permanently and deletes its Node.
  ///
  /// @param who the client name under which the Node is deleted
  public void removeMachine(String name, String who) {
    Machine machine = machines.remove(name);
    if (machine != null) {
      machine.decommission();
    }
    if (server.get(Kind.NODE, name).isPresent()) {
      server.as(who).delete(Kind.NODE, name, DeleteRequest.PLAIN);
    }
  }
}
