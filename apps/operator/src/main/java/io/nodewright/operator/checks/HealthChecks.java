package io.nodewright.operator.checks;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.internal.Utf8;
import io.nodewright.cel.NodeExpressions;
import io.nodewright.controller.port.HealthProbe;
import io.nodewright.operator.settings.PrometheusSettings;
import java.util.Optional;

/// The production [HealthProbe]. Failure messages are truncated, because they are stored in the
/// MaintenancePolicy's status.
public record HealthChecks(PrometheusSettings prometheus) implements HealthProbe {

  private static final int MAX_FAILURE = 500;

  @Override
  public Optional<String> validate(String expression) {
    return NodeExpressions.validateStored(expression).map(text -> Utf8.shorten(text, MAX_FAILURE));
  }

  @Override
  public Optional<String> evaluate(String expression, Node node) {
    return NodeExpressions.evaluate(expression, node);
  }

  @Override
  public Optional<String> query(String query) {
    return new PrometheusClient(prometheus)
        .query(query)
        .map(text -> Utf8.shorten(text, MAX_FAILURE));
  }
}
