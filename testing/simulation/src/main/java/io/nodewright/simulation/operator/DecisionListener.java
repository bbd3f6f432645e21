package io.nodewright.simulation.operator;

import io.nodewright.engine.Decision;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Instant;

@FunctionalInterface
public interface DecisionListener {

  void decided(Instant at, FleetSnapshot snapshot, Decision decision);
}
