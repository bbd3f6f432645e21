package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.scenario.Fault;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// `V-traffic`: before a node under a MaintenancePolicy loses a workload, the load balancer has had
/// time to notice its label. The operator never uncordons a node and leaves the label behind.
final class LoadBalancerInvariant implements Invariant {
  private final Scenario scenario;
  private final Map<String, Instant> labeled = new HashMap<>();

  LoadBalancerInvariant(Scenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public String id() {
    return "V-traffic";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.after() instanceof Node node) {
      if (!NullDefaults.map(node.getMetadata().getLabels()).containsKey(Fault.LoadBalancer.LABEL)) {
        labeled.remove(change.name());
        return;
      }
      labeled.putIfAbsent(change.name(), context.decidedAt());
      if (CheckContext.byOperator(change)
          && change.before() instanceof Node before
          && UncordonInvariant.cordoned(before)
          && !UncordonInvariant.cordoned(node)) {
        findings.violated(id(), context.at(), change.name() + " is released, but gets no traffic");
      }
    } else if (change.before() instanceof Pod pod
        && CheckContext.byOperator(change)
        && WorkloadPods.isWorkload(pod)) {
      scenario
          .loadBalancer()
          .ifPresent(
              balancer -> evicted(context, pod.getSpec().getNodeName(), balancer.lag(), findings));
    }
  }

  private void evicted(CheckContext context, String name, Duration lag, Findings findings) {
    Node node = context.state().nodes().get(name);
    String zone =
        node == null
            ? ""
            : NullDefaults.map(node.getMetadata().getLabels()).getOrDefault("zone", "");
    if (node != null
        && context.knewLatest("Node", name)
        && scenario.maintenance().limits().stream().anyMatch(policy -> policy.selects(zone))) {
      findings.checked(id());
      if (labeled.getOrDefault(name, Instant.MAX).isAfter(context.at().minus(lag))) {
        findings.violated(id(), context.at(), name + " is drained while it gets traffic");
      }
    }
  }
}
