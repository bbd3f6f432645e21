package io.nodewright.engine.inspection;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The inspection results of a NodeWright's packages on one node, in the annotation
/// `rollout_<name>`.
public record NodeInspections(SortedMap<PackageRef, PackageInspections> packages) {
  public static final NodeInspections NONE = new NodeInspections(new TreeMap<>());

  public NodeInspections {
    SortedMap<PackageRef, PackageInspections> kept = new TreeMap<>(packages);
    kept.values().removeIf(PackageInspections.NONE::equals);
    packages = Collections.unmodifiableSortedMap(kept);
  }

  public boolean isEmpty() {
    return packages.isEmpty();
  }

  public PackageInspections of(PackageRef ref) {
    return packages.getOrDefault(ref, PackageInspections.NONE);
  }

  public NodeInspections with(PackageRef ref, PackageInspections changed) {
    SortedMap<PackageRef, PackageInspections> all = new TreeMap<>(packages);
    all.put(ref, changed);
    return new NodeInspections(all);
  }

  /// The results to keep when the node is deselected: only the `needs-interrupt` answers that
  /// require an interrupt.
  public NodeInspections released() {
    SortedMap<PackageRef, PackageInspections> kept = new TreeMap<>(packages);
    kept.values().removeIf(each -> !each.interruptRequired());
    kept.replaceAll(
        (_, each) ->
            PackageInspections.NONE.with(
                Inspection.NEEDS_INTERRUPT, each.latest(Inspection.NEEDS_INTERRUPT)));
    return new NodeInspections(kept);
  }

  /// The packages that have drifted and may be repaired. No other inspection result affects whether
  /// the node is complete.
  public List<PackageRef> repairable() {
    return isEmpty()
        ? List.of()
        : packages.keySet().stream().filter(ref -> of(ref).repairable()).toList();
  }
}
