package io.nodewright.engine.internal.plan;

import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.StageState;
import java.util.Map;
import java.util.Optional;

/// An uninstall that cannot run because the node has a version that is no longer in the spec.
///
/// @param recorded the other version's record
public record SupersededUninstall(PackageRecord recorded) {

  /// The other version's record that the wish for an uninstall does not reach.
  public static Optional<SupersededUninstall> of(
      PackageSpec spec, Map<PackageRef, PackageRecord> entries) {
    return entries.containsKey(spec.ref())
        ? Optional.empty()
        : entries.values().stream()
            .filter(record -> record.ref().name().equals(spec.name()))
            .findFirst()
            .map(SupersededUninstall::new);
  }

  /// What it means, for people.
  ///
  /// @param running whether its uninstall Job still runs
  public String message(boolean running) {
    String shown = recorded.ref().shown();
    if (running) {
      return "the uninstall of "
          + shown
          + " began before the version changed and is being finished";
    }
    if (!recorded.inUninstallCycle()) {
      return shown
          + " stays installed: that version is no longer in the spec, so it cannot be"
          + " uninstalled";
    }
    return recorded.state() == StageState.ERRORING
        ? "the uninstall of " + shown + " failed, and that version is no longer in the spec"
        : "the uninstall of " + shown + " was started, and that version is no longer in the spec";
  }

  /// What would release it, for people.
  ///
  /// @param running whether its uninstall Job still runs
  public String release(boolean running) {
    return running
        ? ""
        : "set the version back to %s to uninstall it, or reset the node's record of it"
            .formatted(recorded.ref().version());
  }
}
