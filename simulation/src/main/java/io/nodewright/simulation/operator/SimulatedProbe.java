package io.nodewright.simulation.operator;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.controller.port.HealthProbe;
import java.util.Optional;

/// Scenarios have no health checks: CEL and Prometheus are tested against the real thing.
final class SimulatedProbe implements HealthProbe {
  @Override
  public Optional<String> validate(String expression) {
    throw new IllegalStateException("CEL is not simulated");
  }

  @Override
  public Optional<String> evaluate(String expression, Node node) {
    return validate(expression);
  }

  @Override
  public Optional<String> query(String query) {
    throw new IllegalStateException("Prometheus is not simulated");
  }
}
