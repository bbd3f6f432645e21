package io.nodewright.api.internal.edit;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Removes one package's entries from a node's state, for `reset --package` and `package rerun`.
///
/// @param version the only version to remove; empty for all
public record PackageStateRemoval(String nodeWright, String packageName, String version)
    implements NodeChange {

  @Override
  public PlannedEdit plan(NodeSummary node) {
    return switch (node.state(nodeWright)) {
      case NodeState.Unreadable _ -> unreadable(node, nodeWright);
      case NodeState.Known known -> plan(node, known);
    };
  }

  public static PlannedEdit unreadable(NodeSummary node, String nodeWright) {
    return new PlannedEdit.Skip(
        "malformed state",
        "node \"%s\": annotation %s is not valid JSON; skipped"
            .formatted(node.name(), io.nodewright.api.Keys.nodeState(nodeWright)),
        true);
  }

  private PlannedEdit plan(NodeSummary node, NodeState.Known known) {
    SortedMap<PackageRef, PackageRecord> all = of(known.entries(), packageName);
    SortedMap<PackageRef, PackageRecord> removed = new TreeMap<>(all);
    if (!version.isEmpty()) {
      removed.keySet().removeIf(ref -> !ref.version().equals(version));
    }
    if (removed.isEmpty()) {
      if (all.isEmpty()) {
        return PlannedEdit.skipped(node.name(), "no entry for package \"" + packageName + "\"");
      }
      String other =
          all.keySet().stream().map(PackageRef::version).collect(Collectors.joining(", "));
      return new PlannedEdit.Skip(
          "has version " + other,
          "node \"%s\": has %s %s; skipped".formatted(node.name(), packageName, other),
          false);
    }
    SortedMap<PackageRef, PackageRecord> left = new TreeMap<>(known.entries());
    left.keySet().removeAll(removed.keySet());
    String keys = removed.keySet().stream().map(PackageRef::key).collect(Collectors.joining(", "));
    String noun = removed.size() == 1 ? "entry " : "entries ";
    return new PlannedEdit.Change(
        NodeStatePatches.store(nodeWright, left),
        "node \"%s\": remove %s%s".formatted(node.name(), noun, keys),
        "node \"%s\": %s%s removed".formatted(node.name(), noun, keys),
        java.util.List.of());
  }

  public static SortedMap<PackageRef, PackageRecord> of(
      SortedMap<PackageRef, PackageRecord> entries, String packageName) {
    SortedMap<PackageRef, PackageRecord> found = new TreeMap<>(entries);
    found.keySet().removeIf(ref -> !ref.name().equals(packageName));
    return found;
  }
}
