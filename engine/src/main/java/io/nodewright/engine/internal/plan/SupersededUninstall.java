package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.status.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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

  /// A warning for each package version that a finished deletion could not uninstall.
  public static List<Action> leftInstalled(Scope scope) {
    SortedMap<PackageRef, List<String>> left = new TreeMap<>();
    for (PackageSpec spec : scope.context().packages().values()) {
      for (NodeContext node : scope.nodes().values()) {
        of(spec, node.entries())
            .filter(_ -> spec.uninstallEnabled())
            .map(other -> other.recorded().ref())
            .ifPresent(ref -> left.computeIfAbsent(ref, _ -> new ArrayList<>()).add(node.name()));
      }
    }
    List<Action> events = new ArrayList<>();
    left.forEach(
        (ref, nodes) -> {
          String note =
              "Package [%s] was not uninstalled from %s, because the spec has another version; to remove it, re-create the NodeWright with version %s and uninstall.apply=true"
                  .formatted(ref.shown(), Texts.some(nodes), ref.version());
          events.add(scope.context().event(true, "Apply", "UninstallVersionChanged", note));
        });
    return events;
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
