package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.NodeContext;
import java.util.List;
import java.util.SortedSet;

/// One condition for starting work on a node. Checks run for every node in every reconcile and are
/// never cached, so they may read anything in the snapshot.
///
/// A hold also stops a cordoned node between stages. A check that should only prevent new
/// disruptions must return [Admission#OPEN] for nodes whose work has begun.
@FunctionalInterface
public interface AdmissionCheck {
  Admission check(NodeContext node);

  /// Requests the slots or pod watches that this check waits for. Called once, after the batches
  /// have been decided.
  default void request(Batches batches, SlotAndPodWatchRequests requests) {}

  /// What the checks ask the controller for, by node name.
  ///
  /// @param slots MaintenancePolicy slots
  /// @param pods watches of the nodes' pods
  record SlotAndPodWatchRequests(List<String> slots, SortedSet<String> pods) {}
}
