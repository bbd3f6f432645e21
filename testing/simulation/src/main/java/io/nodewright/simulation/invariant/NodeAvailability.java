package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.scenario.MaintenanceSetup;
import io.nodewright.simulation.scenario.UserAction;
import java.util.Map;

/// The properties of a Node that the MaintenancePolicy invariants need.
record NodeAvailability(
    String zone,
    boolean ready,
    boolean cordoned,
    boolean departing,
    boolean cordonedByUs,
    boolean ignored,
    boolean controlPlane) {

  static NodeAvailability of(Node node) {
    Map<String, String> labels = NullDefaults.map(node.getMetadata().getLabels());
    return new NodeAvailability(
        labels.getOrDefault("zone", ""),
        node.getStatus() != null
            && NullDefaults.list(node.getStatus().getConditions()).stream()
                .anyMatch(
                    each -> each.getType().equals("Ready") && each.getStatus().equals("True")),
        UncordonInvariant.cordoned(node),
        node.getSpec() != null
            && NullDefaults.list(node.getSpec().getTaints()).stream()
                .anyMatch(each -> each.getKey().equals(UserAction.TaintForRemoval.KEY)),
        NullDefaults.map(node.getMetadata().getAnnotations()).keySet().stream()
            .anyMatch(key -> key.startsWith(Keys.cordon(""))),
        labels.containsKey(Keys.IGNORE),
        labels.containsKey("node-role.kubernetes.io/control-plane"));
  }

  boolean unavailable() {
    return cordoned || !ready || departing;
  }

  boolean under(MaintenanceSetup.MaintenancePolicyPlan limit) {
    return limit.selects(zone);
  }
}
