package io.nodewright.engine;

import io.nodewright.engine.internal.cache.DecisionValidity;
import io.nodewright.engine.internal.cache.PlanCache;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A cache that makes reconciles faster and never changes a decision. Not thread-safe.
public class DecisionCache {
  private final PlanCache plans = new PlanCache();
  private final SortedMap<String, CachedDecision> decisions = new TreeMap<>();

  private record CachedDecision(Decision decision, DecisionValidity validity) {}

  public DecisionCache() {}

  PlanCache plans() {
    return plans;
  }

  Optional<Decision> get(FleetSnapshot snapshot, String nodeWright, Instant now) {
    plans.retain(snapshot.nodeWrights().keySet());
    decisions.keySet().retainAll(snapshot.nodeWrights().keySet());
    return Optional.ofNullable(decisions.get(nodeWright))
        .filter(cached -> cached.validity().covers(snapshot, now))
        .map(cached -> cached.decision().withRequeueAt(cached.validity().requeueAt(now)));
  }

  /// Caches the decision, but only if it has no actions.
  void put(Decision decision, DecisionValidity validity) {
    decisions.remove(decision.nodeWright());
    if (decision.quiet()) {
      decisions.put(decision.nodeWright(), new CachedDecision(decision, validity));
    }
  }
}
