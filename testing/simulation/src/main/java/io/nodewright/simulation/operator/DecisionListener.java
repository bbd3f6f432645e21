package io.nodewright.simulation.operator;

import io.nodewright.engine.Decision;
import java.time.Instant;

/// Receives the decision of every reconcile.
@FunctionalInterface
public interface DecisionListener {

  void decided(Instant at, Decision decision);
}
