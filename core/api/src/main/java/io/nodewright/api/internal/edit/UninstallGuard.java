package io.nodewright.api.internal.edit;

import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeStates;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Prevents a reset or rerun from aborting an uninstall in progress. Both remove the package from
/// the node state, and the operator would then conclude that the uninstall had finished.
public final class UninstallGuard {

  private final String nodeWright;
  private final Lookup lookup;
  private final String packageName;
  private final String version;
  private final boolean abandon;

  /// @param packageName the only package to check; empty for all
  /// @param version the only version to check; empty for all
  public UninstallGuard(
      String nodeWright, Lookup lookup, String packageName, String version, boolean abandon) {
    this.nodeWright = nodeWright;
    this.lookup = lookup;
    this.packageName = packageName;
    this.version = version;
    this.abandon = abandon;
  }

  /// Checks all targets before the first write.
  ///
  /// @param failure creates what is thrown if a package is being uninstalled, unless that is
  ///   abandoned
  /// @return a warning for each uninstall that will be abandoned
  public List<String> check(
      Collection<NodeSummary> nodes, Function<String, RuntimeException> failure) {
    TreeMap<String, SortedMap<String, SortedSet<String>>> found = new TreeMap<>();
    List<String> warnings = new ArrayList<>();
    for (NodeSummary node : nodes) {
      for (PackageRecord entry : uninstallsInProgress(node)) {
        found
            .computeIfAbsent(entry.ref().name(), _ -> new TreeMap<>())
            .computeIfAbsent(entry.stage().word(), _ -> new TreeSet<>())
            .add(node.name());
        warnings.add(
            ("node \"%s\": package \"%s\" is being uninstalled (stage %s); this abandons the"
                    + " uninstall and what it left on the host")
                .formatted(node.name(), entry.ref().name(), entry.stage().word()));
      }
    }
    if (!abandon && !found.isEmpty()) {
      Map.Entry<String, SortedMap<String, SortedSet<String>>> first = found.firstEntry();
      throw failure.apply(refusal(first.getKey(), first.getValue()));
    }
    return warnings;
  }

  /// Wraps a change so that the check is repeated whenever a node is reread after a conflict.
  public NodeChange wrap(NodeChange change) {
    return node -> {
      List<PackageRecord> entries = abandon ? List.of() : uninstallsInProgress(node);
      if (entries.isEmpty()) {
        return abandon ? forgetInstalled(node, change.plan(node)) : change.plan(node);
      }
      PackageRecord first = entries.getFirst();
      return new PlannedEdit.Refuse(
          refusal(
              first.ref().name(),
              new TreeMap<>(Map.of(first.stage().word(), new TreeSet<>(List.of(node.name()))))));
    };
  }

  /// For `--abandon-uninstall`: also removes the package from the `managed_<nodewright>`
  /// annotation, which lists installed packages. Otherwise a requested uninstall would still start.
  private PlannedEdit forgetInstalled(NodeSummary node, PlannedEdit step) {
    if (step instanceof PlannedEdit.Change change && lookup instanceof Lookup.Found(var view)) {
      SortedMap<PackageRef, PackageRecord> managed =
          new TreeMap<>(
              NodeState.entriesOf(
                  NodeStates.read(
                      node.annotations().getOrDefault(Keys.managed(nodeWright), "{}"))));
      if (managed.keySet().removeIf(ref -> concerns(ref) && requested(view, ref))) {
        NodeStatePatches.annotations(change.patch())
            .put(Keys.managed(nodeWright), NodeStates.write(new NodeState.Known(managed)));
      }
    }
    return step;
  }

  private static boolean requested(NodeWrightView view, PackageRef ref) {
    PackageSpec spec = view.spec().packages().get(ref.name());
    return spec != null && PackageProgress.uninstallRequested(spec, view.deleting());
  }

  private boolean concerns(PackageRef ref) {
    return (packageName.isEmpty() || ref.name().equals(packageName))
        && (version.isEmpty() || ref.version().equals(version));
  }

  private List<PackageRecord> uninstallsInProgress(NodeSummary node) {
    if (lookup instanceof Lookup.NotFound) {
      return List.of(); // the NodeWright is deleted, so no uninstall can continue
    }
    return switch (node.state(nodeWright)) {
      case NodeState.Unreadable _ -> List.of();
      case NodeState.Known known ->
          known.entries().values().stream()
              .filter(PackageRecord::inUninstallCycle)
              .filter(entry -> concerns(entry.ref()))
              .toList();
    };
  }

  private static String refusal(String packageName, SortedMap<String, SortedSet<String>> byStage) {
    long count = byStage.values().stream().flatMap(Collection::stream).distinct().count();
    String where =
        byStage.entrySet().stream()
            .map(each -> each.getKey() + ": " + String.join(", ", each.getValue()))
            .collect(Collectors.joining("; "));
    return ("package \"%s\" is being uninstalled on %d node(s) (%s); nothing was changed. To retry a"
            + " failed uninstall delete its Job; to drop the uninstall use --abandon-uninstall")
        .formatted(packageName, count, where);
  }
}
