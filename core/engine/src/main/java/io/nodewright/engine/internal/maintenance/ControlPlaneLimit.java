package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.internal.shared.Unavailability;
import io.nodewright.engine.maintenance.ControlPlane;
import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// Disrupts control-plane nodes one at a time, so that etcd keeps its quorum. The limit covers all
/// control-plane nodes, whichever policy selects them. A node that someone else has cordoned does
/// not count as disrupted, because its static pods keep running.
final class ControlPlaneLimit {
  private final SortedMap<String, DisruptionLevel> levels = new TreeMap<>();

  /// How far a node is out of service, in ascending order.
  private enum DisruptionLevel {
    /// The work has ended, but the node's health is not verified yet.
    RETURNED,
    /// About to be cordoned.
    CLAIMED,
    DRAINING,
    DOWN
  }

  ControlPlaneLimit(FleetSnapshot snapshot) {
    for (NodeView node : snapshot.nodes().values()) {
      if (ControlPlane.isMember(node.labels())) {
        level(node).ifPresent(level -> levels.put(node.name(), level));
      }
    }
  }

  /// The level according to the Node object alone, which also covers nodes that no policy selects.
  private static Optional<DisruptionLevel> level(NodeView node) {
    if (Unavailability.of(node).filter(why -> why != Unavailability.CORDONED).isPresent()) {
      return Optional.of(DisruptionLevel.DOWN);
    }
    if (!node.unschedulable() || node.ignored()) {
      return Optional.empty();
    }
    if (node.verifications().values().stream().anyMatch(HealthVerification::failing)) {
      return Optional.of(DisruptionLevel.RETURNED);
    }
    if (node.records().values().stream().anyMatch(each -> each.rollout().value().disrupting())) {
      return Optional.of(DisruptionLevel.DOWN);
    }
    return node.records().values().stream().anyMatch(NodeRecord::cordons)
        ? Optional.of(DisruptionLevel.DRAINING)
        : Optional.empty();
  }

  void count(SortedMap<String, MaintenanceSlot> slots) {
    slots.forEach(this::count);
  }

  void count(String node, MaintenanceSlot slot) {
    if (slot.location().controlPlane()) {
      DisruptionLevel level =
          switch (slot.phase()) {
            case UNHEALTHY, SOAKING -> DisruptionLevel.RETURNED;
            case CLAIMED, REVOKED -> DisruptionLevel.CLAIMED;
            case WORKING, MISSING -> DisruptionLevel.DOWN;
          };
      levels.merge(node, level, BinaryOperator.maxBy(Comparator.<DisruptionLevel>naturalOrder()));
    }
  }

  /// The other control-plane nodes that `node` must wait for. A NotReady node never waits, because
  /// its etcd member already counts as down. Two unhealthy nodes do not wait for each other,
  /// because then neither could be fixed.
  List<String> blockers(NodeView node) {
    if (levels.isEmpty() || !ControlPlane.isMember(node.labels()) || !node.ready()) {
      return List.of();
    }
    boolean cordoned =
        node.unschedulable() && node.records().values().stream().anyMatch(NodeRecord::cordons);
    boolean unhealthy =
        node.verifications().values().stream().anyMatch(HealthVerification::failing);
    return levels.entrySet().stream()
        .filter(other -> !other.getKey().equals(node.name()))
        .filter(
            other ->
                switch (other.getValue()) {
                  case RETURNED -> !cordoned && !unhealthy;
                  case CLAIMED -> !cordoned;
                  // If both nodes were cordoned before the policy existed, the one whose name sorts
                  // first proceeds.
                  case DRAINING -> !cordoned || other.getKey().compareTo(node.name()) < 0;
                  case DOWN -> true;
                })
        .map(Map.Entry::getKey)
        .toList();
  }
}
