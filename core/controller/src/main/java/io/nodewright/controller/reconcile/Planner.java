package io.nodewright.controller.reconcile;

import io.nodewright.engine.Decision;
import io.nodewright.engine.DecisionCache;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Instant;

/// Computes a reconcile's decision. Has the signature of `Engine.decide`.
@FunctionalInterface
public interface Planner {
  /// Decides what to do about one NodeWright.
  Decision decide(
      FleetSnapshot snapshot, String nodeWright, Instant now, DecisionCache cache, int maxStarts);
}
