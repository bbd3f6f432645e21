package io.nodewright.engine.internal.shared;

import io.nodewright.engine.snapshot.NodeView;
import java.util.Optional;

/// Why a node counts against a MaintenancePolicy's `maxUnavailable` even if it has no slot.
public enum Unavailability {
  NOT_READY("NotReady"),
  DEPARTING("being removed"),
  CORDONED("cordoned");

  private final String shown;

  Unavailability(String shown) {
    this.shown = shown;
  }

  /// Why the node is unavailable; empty if it is in service.
  public static Optional<Unavailability> of(NodeView node) {
    if (!node.ready()) {
      return Optional.of(NOT_READY);
    }
    if (NodeSignals.beingRemoved(node) || NodeSignals.shutDown(node)) {
      return Optional.of(DEPARTING);
    }
    return node.unschedulable() ? Optional.of(CORDONED) : Optional.empty();
  }

  public String shown() {
    return shown;
  }
}
