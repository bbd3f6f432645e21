package io.nodewright.controller.port;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Optional;

/// Evaluates the health checks of MaintenancePolicies. Each method returns a failure message, or
/// empty on success.
public interface HealthProbe {
  Optional<String> validate(String expression);

  Optional<String> evaluate(String expression, Node node);

  /// Runs a Prometheus query, blocking for a bounded time.
  Optional<String> query(String query);
}
