package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.snapshot.NodeView;
import java.util.Optional;
import java.util.Set;

/// Why a node counts against `maxUnavailable` without a slot.
enum Unavailability {
  NOT_READY("NotReady"),
  DEPARTING("being removed"),
  CORDONED("cordoned");

  /// Controllers that remove nodes set these, and most of them never cordon.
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

  /// Empty for a node that is in service.
  static Optional<Unavailability> of(NodeView node) {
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
