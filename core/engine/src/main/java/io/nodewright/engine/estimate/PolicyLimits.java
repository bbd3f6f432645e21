package io.nodewright.engine.estimate;

import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.MaintenanceStatus;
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
  private final int slots;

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
    List<NodeView> selected = snapshot.nodes().values().stream().filter(this::selects).toList();
    long lost =
        selected.stream()
            .filter(node -> node.unschedulable() || !node.ready())
            .filter(
                node ->
                    !node.record(nodeWright).cordons()
                        && !policy.status().slots().containsKey(node.name()))
            .count();
    int allowed =
        spec().maxUnavailable() instanceof Budget.Unset
            ? selected.size()
            : spec().maxUnavailable().ceiling(selected.size()) - (int) lost;
    slots = Math.min(MaintenanceStatus.MAX_SLOTS, allowed);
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

  /// `maxUnavailable`, less the nodes that are unavailable for other reasons.
  int slots() {
    return slots;
  }

  /// Why this policy prevents an estimate: it allows no further unavailable node, or another
  /// NodeWright is using it. Empty if neither applies.
  Optional<String> blocker() {
    if (slots <= 0 && limitsApply(0)) {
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

  boolean limitsApply(double time) {
    return !policy.override().ignoreLimits() || time >= seconds(policy.override().until());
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
