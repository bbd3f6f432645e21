package io.nodewright.engine.maintenance;

import java.time.Instant;
import java.util.List;

/// The changes to make to MaintenancePolicies.
///
/// @param updates policies with a new status, each to be stored only at its resourceVersion
/// @param confirm nodes whose availability and health a live read must confirm first
/// @param requeueAt when time alone can change the result; [Instant#MAX] for never
public record Allocation(
    List<MaintenancePolicyView> updates, List<String> confirm, Instant requeueAt) {
  /// Copies the lists.
  public Allocation {
    updates = List.copyOf(updates);
    confirm = List.copyOf(confirm);
  }
}
