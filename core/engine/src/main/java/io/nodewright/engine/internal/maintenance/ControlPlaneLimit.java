package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.maintenance.ControlPlane;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.Verification;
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

/// Disrupts control-plane nodes one at a time, so that etcd keeps its quorum. It counts all of
/// them, whichever policy selects them. Someone else's cordon stops no static pod, so it does not
/// count.
final class ControlPlaneLimit {
  private final SortedMap<String, Use> uses = new TreeMap<>();

  /// How far a node is out of service, in ascending order.
  private enum Use {
    /// The work has ended, but the node's health is not verified yet.
    RETURNED,
    /// About to be cordoned.
    CLAIMED,
    DRAINING,
    DOWN
  }

  ControlPlaneLimit(FleetSnapshot seen) {
    for (NodeView node : seen.nodes().values()) {
      if (ControlPlane.isMember(node.labels())) {
        use(node).ifPresent(use -> uses.put(node.name(), use));
      }
    }
  }

  /// The level according to the Node object alone, which also covers nodes that no policy selects.
  private static Optional<Use> use(NodeView node) {
    if (Unavailability.of(node).filter(why -> why != Unavailability.CORDONED).isPresent()) {
      return Optional.of(Use.DOWN);
    }
    if (!node.unschedulable() || node.ignored()) {
      return Optional.empty();
    }
    if (node.verifications().values().stream().anyMatch(Verification::failing)) {
      return Optional.of(Use.RETURNED);
    }
    if (node.records().values().stream().anyMatch(each -> each.rollout().value().disrupting())) {
      return Optional.of(Use.DOWN);
    }
    return node.records().values().stream().anyMatch(NodeRecord::cordons)
        ? Optional.of(Use.DRAINING)
        : Optional.empty();
  }

  void count(SortedMap<String, MaintenanceSlot> slots) {
    slots.forEach(this::count);
  }

  void count(String node, MaintenanceSlot slot) {
    if (slot.location().controlPlane()) {
      Use use =
          switch (slot.phase()) {
            case UNHEALTHY, SOAKING -> Use.RETURNED;
            case CLAIMED, REVOKED -> Use.CLAIMED;
            case WORKING, MISSING -> Use.DOWN;
          };
      uses.merge(node, use, BinaryOperator.maxBy(Comparator.<Use>naturalOrder()));
    }
  }

  /// The other control-plane nodes that keep this one from starting. A node that is already down
  /// costs no further etcd member, and two unhealthy nodes must not block each other's fix.
  List<String> blockers(NodeView node) {
    if (uses.isEmpty() || !ControlPlane.isMember(node.labels()) || !node.ready()) {
      return List.of();
    }
    boolean cordoned =
        node.unschedulable() && node.records().values().stream().anyMatch(NodeRecord::cordons);
    boolean unhealthy = node.verifications().values().stream().anyMatch(Verification::failing);
    return uses.entrySet().stream()
        .filter(other -> !other.getKey().equals(node.name()))
        .filter(
            other ->
                switch (other.getValue()) {
                  case RETURNED -> !cordoned && !unhealthy;
                  case CLAIMED -> !cordoned;
                  // Both nodes may have been cordoned before there was a policy, so the name breaks
                  // the tie.
                  case DRAINING -> !cordoned || other.getKey().compareTo(node.name()) < 0;
                  case DOWN -> true;
                })
        .map(Map.Entry::getKey)
        .toList();
  }
}
