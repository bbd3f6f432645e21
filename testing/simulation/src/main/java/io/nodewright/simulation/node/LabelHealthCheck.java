package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.internal.NullDefaults;

/// The health check of simulated MaintenancePolicies: a node fails it while it has a given label.
public final class LabelHealthCheck {

  /// The label that fails the check.
  public static final String KEY = "example.com/unhealthy";

  /// The check in CEL.
  public static final String EXPRESSION = "!('" + KEY + "' in node.metadata.labels)";

  private LabelHealthCheck() {}

  public static boolean fails(Node node) {
    return NullDefaults.map(node.getMetadata().getLabels()).containsKey(KEY);
  }
}
