package io.nodewright.engine.internal.admission;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Keeps a copy of the stopped compartments in the NodeWright's metadata, because backup tools
/// restore resources without their status.
public final class StoppedCompartmentsBackup {
  private StoppedCompartmentsBackup() {}

  /// The batch states rebuilt from the copy; empty if the status still lists compartments. The
  /// status takes precedence because the CLI's `deployment-policy reset` does not edit the copy.
  static SortedMap<String, BatchState> restored(NodeWrightView view) {
    SortedMap<String, BatchState> batches = new TreeMap<>();
    if (view.status().compartments().isEmpty()) {
      view.stoppedCompartments()
          .forEach(
              (name, failures) ->
                  batches.put(
                      name, new BatchState(1, failures, 0, 0, 0, true, true, new TreeSet<>())));
    }
    return batches;
  }

  /// The write that makes the copy match `status`; empty if the copy is up to date.
  public static Optional<Action> update(NodeWrightView view, PublishedStatus status) {
    if (status.compartments().isEmpty()) {
      return Optional.empty(); // the DeploymentPolicy has not been restored from backup yet
    }
    SortedMap<String, Integer> stopped = new TreeMap<>();
    status
        .compartments()
        .forEach(
            (name, compartment) -> {
              if (compartment.batch().shouldStop()) {
                stopped.put(name, compartment.batch().consecutiveFailures());
              }
            });
    return stopped.keySet().equals(view.stoppedCompartments().keySet())
        ? Optional.empty()
        : Optional.of(new Action.RecordStops(view, stopped));
  }
}
