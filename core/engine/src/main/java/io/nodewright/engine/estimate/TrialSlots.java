package io.nodewright.engine.estimate;

import io.nodewright.engine.internal.shared.PolicyCapacity;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Counts the nodes that occupy one MaintenancePolicy's slots during a [MonteCarloTrial].
final class TrialSlots {
  private final PolicyLimits policy;
  private final SortedMap<String, Integer> byDomain = new TreeMap<>();
  private final SortedSet<Double> windowEnds = new TreeSet<>();
  private int taken;
  private int controlPlane;

  TrialSlots(PolicyLimits policy) {
    this.policy = policy;
  }

  PolicyLimits policy() {
    return policy;
  }

  boolean admits(MaintenanceSlot.Location location, int nodes, double time) {
    PolicyCapacity.Limits limits = policy.limitsAt(time);
    boolean domainAllowed =
        policy.spec().topologyKey().isEmpty()
            || byDomain.containsKey(location.domain())
            || byDomain.size() < limits.domains();
    return taken + nodes <= policy.slots(limits)
        && domainAllowed
        && !(limits.protectsControlPlane() && controlPlane > 0 && location.controlPlane());
  }

  void take(MaintenanceSlot.Location location) {
    count(location, 1);
  }

  void release(MaintenanceSlot.Location location) {
    count(location, -1);
  }

  void useWindowAt(double time) {
    if (!policy.spec().windows().isEmpty()) {
      windowEnds.add(policy.periodAt(time).until());
    }
  }

  int windowsUsed() {
    return windowEnds.size();
  }

  private void count(MaintenanceSlot.Location location, int change) {
    taken += change;
    controlPlane += location.controlPlane() ? change : 0;
    byDomain.merge(location.domain(), change, Integer::sum);
    byDomain.remove(location.domain(), 0);
  }
}
