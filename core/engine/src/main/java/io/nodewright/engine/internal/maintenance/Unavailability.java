package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.snapshot.NodeView;
import java.util.Optional;
import java.util.Set;

/// Why a node counts against a MaintenancePolicy's `maxUnavailable` even if it has no slot.
public enum Unavailability {
  NOT_READY("NotReady"),
  DEPARTING("being removed"),
  CORDONED("cordoned");

  /// Taints that mark a node for removal. Most controllers that set them never cordon the node.
  private static final Set<String> REMOVAL_TAINTS =
      Set.of(
          "ToBeDeletedByClusterAutoscaler",
          "karpenter.sh/disrupted",
          "karpenter.sh/disruption",
          "cloud.google.com/impending-node-termination",
          "node.cloudprovider.kubernetes.io/shutdown",
          "node.kubernetes.io/out-of-service");

  private final String shown;

  Unavailability(String shown) {
    this.shown = shown;
  }

  /// Why the node is unavailable; empty if it is in service.
  public static Optional<Unavailability> of(NodeView node) {
    if (!node.ready()) {
      return Optional.of(NOT_READY);
    }
    if (node.teardown().deleting() || tainted(node)) {
      return Optional.of(DEPARTING);
    }
    return node.unschedulable() ? Optional.of(CORDONED) : Optional.empty();
  }

  private static boolean tainted(NodeView node) {
    return !node.taints().isEmpty()
        && node.taints().stream().anyMatch(taint -> REMOVAL_TAINTS.contains(taint.key()));
  }

  String shown() {
    return shown;
  }
}
