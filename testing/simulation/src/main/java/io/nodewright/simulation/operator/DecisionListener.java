package io.nodewright.simulation.operator;

import io.nodewright.engine.Decision;
import java.time.Instant;

/// Receives every decision.
@FunctionalInterface
public interface DecisionListener {

  /// Listens to nothing.
  DecisionListener NONE = (_, _) -> {};

  /// A reconcile decided.
  void decided(Instant at, Decision decision);
}
