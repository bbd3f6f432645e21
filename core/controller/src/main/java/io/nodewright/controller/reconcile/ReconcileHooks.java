package io.nodewright.controller.reconcile;

import io.nodewright.engine.Decision;
import io.nodewright.engine.snapshot.FleetSnapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/// Callbacks around each reconcile. The operator uses them for metrics and the Skyhook migration,
/// and the simulator for invariant checks. No method may block.
public interface ReconcileHooks {
  /// How long to postpone a reconcile; empty to run it now. Called before the snapshot is taken.
  default Optional<Duration> delay(String nodeWright) {
    return Optional.empty();
  }

  /// The nodes that the engine must not act on; by default, those with actions in progress.
  default SortedMap<String, String> busyNodes(
      String nodeWright, SortedMap<String, String> inProgress) {
    return inProgress;
  }

  /// Called after the actions of a decision have been started.
  default void decided(FleetSnapshot snapshot, Decision decision) {}

  /// Called after each reconcile, successful or not.
  default void reconciled(Duration took) {}

  /// Called when a reconcile or an action throws unexpectedly. The controller logs the error and
  /// retries.
  default void internalError(RuntimeException error) {}
}
