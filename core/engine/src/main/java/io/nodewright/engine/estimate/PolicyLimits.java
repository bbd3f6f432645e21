package io.nodewright.engine.estimate;

import io.nodewright.engine.internal.shared.NodeCordon;
import io.nodewright.engine.internal.shared.PolicyCapacity;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.Window;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The limits that a MaintenancePolicy puts on one rollout: how many nodes it may disrupt at once
/// (its slots), and when. Times are seconds from now.
final class PolicyLimits {
  private final MaintenancePolicyView policy;
  private final String nodeWright;
  private final Instant now;
  private final PolicyCapacity capacity;

  /// How many nodes use the policy's budget, although this rollout has not disrupted them.
  private final long lost;

  /// Caches the periods by start time, because all trials need the same ones and evaluating a
  /// schedule is slow.
  private final NavigableMap<Double, WindowPeriod> periods = new TreeMap<>();

  /// A period during which a maintenance window is open, or all are closed. `until` may be
  /// infinite.
  record WindowPeriod(boolean open, double until) {}

  PolicyLimits(
      MaintenancePolicyView policy, FleetSnapshot snapshot, String nodeWright, Instant now) {
    this.policy = policy;
    this.nodeWright = nodeWright;
    this.now = now;
    this.capacity = PolicyCapacity.of(policy, snapshot.nodes().values());
    this.lost =
        spec().maxUnavailable() instanceof Budget.Unset
            ? 0
            : capacity.unavailable().stream()
                .filter(node -> !NodeCordon.of(node, nodeWright).held())
                .filter(node -> !policy.status().slots().containsKey(node.name()))
                .count();
  }

  String name() {
    return policy.name();
  }

  Guardrails spec() {
    return policy.spec();
  }

  boolean selects(NodeView node) {
    return spec().nodeSelector().matches(node.labels());
  }

  PolicyCapacity.Limits limitsAt(double time) {
    return capacity.at(now.plusSeconds((long) time));
  }

  /// How many nodes the rollout may disrupt at once under `limits`.
  int slots(PolicyCapacity.Limits limits) {
    return limits.slots((int) lost);
  }

  /// Why this policy prevents an estimate: it allows no further unavailable node, or another
  /// NodeWright is using it. Empty if neither applies.
  Optional<String> blocker() {
    if (slots(limitsAt(0)) <= 0) {
      return Optional.of("MaintenancePolicy " + name() + " allows no further unavailable node");
    }
    return policy.status().slots().values().stream()
        .filter(
            slot ->
                !slot.nodeWright().equals(nodeWright)
                    && slot.phase() != MaintenanceSlot.Phase.SOAKING)
        .map(
            slot ->
                "NodeWright %s also uses MaintenancePolicy %s".formatted(slot.nodeWright(), name()))
        .findFirst();
  }

  List<MaintenanceSlot> soaking() {
    return policy.status().slots().values().stream()
        .filter(slot -> slot.phase() == MaintenanceSlot.Phase.SOAKING)
        .toList();
  }

  /// When the slot of a node that finishes at `time` becomes free: after the policy's soak time, or
  /// at once during an override.
  double afterSoak(double time) {
    return time < seconds(policy.override().until()) ? time : time + spec().soak().toSeconds();
  }

  WindowPeriod periodAt(double time) {
    if (spec().windows().isEmpty()) {
      return new WindowPeriod(true, Double.POSITIVE_INFINITY);
    }
    if (time < seconds(policy.override().until())) {
      return new WindowPeriod(true, seconds(policy.override().until()));
    }
    Map.Entry<Double, WindowPeriod> known = periods.floorEntry(time);
    if (known != null && time < known.getValue().until()) {
      return known.getValue();
    }
    Window.State state =
        Window.stateOf(spec().windows(), Instant.ofEpochSecond(now.getEpochSecond() + (long) time));
    WindowPeriod period = new WindowPeriod(state.open(), seconds(state.until()));
    periods.put(time, period);
    return period;
  }

  double seconds(Instant time) {
    return time.equals(Instant.MAX)
        ? Double.POSITIVE_INFINITY
        : (double) (time.getEpochSecond() - now.getEpochSecond());
  }
}
