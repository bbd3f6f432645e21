package io.nodewright.engine.internal.cache;

import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Instant;
import java.util.Iterator;
import java.util.SortedMap;

/// The snapshot and period for which a cached decision is valid.
///
/// @param deadline when time alone can change the decision; [Instant#MAX] for never
public record DecisionValidity(FleetSnapshot snapshot, Instant from, Instant deadline) {
  /// Whether the decision can be reused. A decision expires after the resync interval at the
  /// latest, so that a wrong `deadline` cannot stall work for long.
  public boolean covers(FleetSnapshot current, Instant now) {
    return !now.isBefore(from)
        && now.isBefore(requeueAt(from))
        // Adding a field to FleetSnapshot makes this fail to compile, as a reminder to compare it.
        && current
            instanceof
            FleetSnapshot(
                var settings,
                var nodes,
                var nodeWrights,
                var policies,
                var jobs,
                var configMaps,
                var metadata,
                var refusals,
                var busyNodes,
                var pods,
                var emittedEvents,
                var maintenancePolicies,
                var revisions)
        && same(snapshot.nodeWrights(), nodeWrights)
        && same(snapshot.nodes(), nodes)
        && same(snapshot.jobs(), jobs)
        && same(snapshot.policies(), policies)
        && same(snapshot.maintenancePolicies(), maintenancePolicies)
        && same(snapshot.configMaps(), configMaps)
        && same(snapshot.metadata(), metadata)
        && same(snapshot.revisions(), revisions)
        && snapshot.settings().equals(settings)
        && snapshot.refusals().equals(refusals)
        && snapshot.busyNodes().equals(busyNodes)
        && snapshot.pods().equals(pods)
        && snapshot.emittedEvents().equals(emittedEvents);
  }

  /// The deadline or the next resync, whichever is earlier.
  public Instant requeueAt(Instant now) {
    Instant resync = now.plus(snapshot.settings().idleInterval());
    return deadline.isBefore(resync) ? deadline : resync;
  }

  /// A copy that is valid for `original`, the snapshot before [FleetSnapshot#inEffect] was applied.
  public DecisionValidity of(FleetSnapshot original) {
    return new DecisionValidity(original, from, deadline);
  }

  /// Whether both maps have the same keys and identical value instances.
  @SuppressWarnings("ReferenceEquality") // views are immutable and shared, so identity is enough
  private static <V> boolean same(SortedMap<String, V> before, SortedMap<String, V> now) {
    if (before.size() != now.size()) {
      return false;
    }
    Iterator<V> other = now.values().iterator();
    for (V value : before.values()) {
      if (value != other.next()) {
        return false;
      }
    }
    Iterator<String> name = now.keySet().iterator();
    for (String known : before.keySet()) {
      if (!known.equals(name.next())) {
        return false;
      }
    }
    return true;
  }
}
