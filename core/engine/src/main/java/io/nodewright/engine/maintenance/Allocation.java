package io.nodewright.engine.maintenance;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/// The result of allocating MaintenancePolicy slots: the changes to write.
///
/// @param updates policies with a new status; each write is conditional on its resourceVersion
/// @param confirm nodes to read live before writing, to confirm their availability and health
/// @param requeueAt when to allocate again even if nothing changes; [Instant#MAX] for never
/// @param unverified the new `unverified` annotation of each node on which it changes
/// @param watched nodes without a slot whose health checks have to be repeated
public record Allocation(
    List<MaintenancePolicyView> updates,
    List<String> confirm,
    Instant requeueAt,
    SortedMap<String, SortedMap<String, HealthVerification>> unverified,
    List<String> watched) {

  /// An allocation in which only nodes with a slot are checked.
  public Allocation(
      List<MaintenancePolicyView> updates,
      List<String> confirm,
      Instant requeueAt,
      SortedMap<String, SortedMap<String, HealthVerification>> unverified) {
    this(updates, confirm, requeueAt, unverified, List.of());
  }

  /// An allocation that changes no node.
  public Allocation(List<MaintenancePolicyView> updates, List<String> confirm, Instant requeueAt) {
    this(updates, confirm, requeueAt, ByName.empty());
  }

  public Allocation {
    updates = List.copyOf(updates);
    confirm = List.copyOf(confirm);
    watched = List.copyOf(watched);
    unverified = ByName.copyOf(unverified);
  }
}
