package io.nodewright.engine.lifecycle;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The problems in the `dependsOn` graph of a NodeWright's packages.
///
/// @param missing for each package, the dependencies missing from the spec, as `name version`
/// @param cyclic the packages that depend on themselves, directly or not, and so can never run
public record DependencyGraph(SortedMap<String, List<String>> missing, Collection<String> cyclic) {

  public DependencyGraph {
    missing = Collections.unmodifiableSortedMap(new TreeMap<>(missing));
    cyclic = List.copyOf(cyclic);
  }

  /// Analyzes a spec. The admission webhook rejects both kinds of problem, but a spec may have
  /// bypassed it.
  public static DependencyGraph of(Map<String, PackageSpec> packages) {
    SortedMap<String, List<String>> missing = new TreeMap<>();
    List<String> cyclic = new ArrayList<>();
    for (PackageSpec spec : packages.values()) {
      List<String> absent = new ArrayList<>();
      for (Map.Entry<String, String> edge : spec.dependsOn().entrySet()) {
        PackageSpec target = packages.get(edge.getKey());
        if (target == null || !target.ref().version().equals(edge.getValue())) {
          absent.add(edge.getKey() + " " + edge.getValue());
        }
      }
      if (!absent.isEmpty()) {
        missing.put(spec.name(), absent);
      }
      if (reaches(spec.name(), spec.name(), packages, new ArrayList<>())) {
        cyclic.add(spec.name());
      }
    }
    return new DependencyGraph(missing, cyclic);
  }

  /// The package's dependencies that are missing, unfinished on this node, or to be uninstalled.
  public static List<PackageRef> notDone(
      PackageSpec spec,
      Map<String, PackageSpec> packages,
      Map<PackageRef, PackageRecord> entries,
      Map<String, List<String>> changedKeys,
      boolean nodeWrightDeleting) {
    List<PackageRef> waiting = new ArrayList<>();
    for (Map.Entry<String, String> edge : spec.dependsOn().entrySet()) {
      PackageSpec target = packages.get(edge.getKey());
      PackageRef wanted = new PackageRef(edge.getKey(), edge.getValue());
      if (target == null
          || !target.ref().equals(wanted)
          || PackageProgress.uninstallRequested(target, nodeWrightDeleting)
          || !PackageProgress.done(
              target, entries, changedKeys.getOrDefault(target.name(), List.of()))) {
        waiting.add(wanted);
      }
    }
    return waiting;
  }

  /// The packages that depend on this one and must be uninstalled before it.
  public static List<PackageRef> dependentsToGoFirst(
      PackageSpec spec,
      Map<String, PackageSpec> packages,
      Map<PackageRef, PackageRecord> entries,
      boolean nodeWrightDeleting) {
    return packages.values().stream()
        .filter(other -> other.dependsOn().containsKey(spec.name()))
        .filter(other -> PackageProgress.uninstallRequested(other, nodeWrightDeleting))
        .flatMap(other -> CurrentRecords.named(entries, other.name()).stream())
        .map(PackageRecord::ref)
        .toList();
  }

  private static boolean reaches(
      String from, String goal, Map<String, PackageSpec> packages, List<String> visited) {
    PackageSpec spec = packages.get(from);
    if (spec == null || visited.contains(from)) {
      return false;
    }
    visited.add(from);
    for (String next : spec.dependsOn().keySet()) {
      if (next.equals(goal) || reaches(next, goal, packages, visited)) {
        return true;
      }
    }
    return false;
  }
}
