package io.nodewright.engine;

import io.nodewright.engine.internal.cache.PlanCache;
import io.nodewright.engine.internal.cache.Validity;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A cache that makes reconciles faster and never changes a decision. Not thread-safe.
public class DecisionCache {
  private final PlanCache plans = new PlanCache();
  private final SortedMap<String, CachedDecision> decisions = new TreeMap<>();

  private record CachedDecision(Decision decision, Validity validity) {}

  public DecisionCache() {}

  PlanCache plans() {
    return plans;
  }

  Optional<Decision> get(FleetSnapshot seen, String nodeWright, Instant now) {
    plans.retain(seen.nodeWrights().keySet());
    decisions.keySet().retainAll(seen.nodeWrights().keySet());
    return Optional.ofNullable(decisions.get(nodeWright))
        .filter(cached -> cached.validity().covers(seen, now))
        .map(cached -> cached.decision().withRequeueAt(cached.validity().requeueAt(now)));
  }

  /// Caches the decision, but only if it has no actions.
  void put(Decision decision, Validity validity) {
    decisions.remove(decision.nodeWright());
    if (decision.quiet()) {
      decisions.put(decision.nodeWright(), new CachedDecision(decision, validity));
    }
  }
}
