package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.status.Status;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Interprets the package records that another operator, or an earlier release, left on a node.
final class InheritedRecords {
  private static final Set<String> IDLE_STATUSES =
      Set.of(Status.COMPLETE.word(), Status.PAUSED.word(), Status.DISABLED.word());

  private InheritedRecords() {}

  /// If a package has records for several versions and the record of the spec's version is
  /// complete, treats that record as current. The operator that wrote the records ignored the other
  /// versions, and taking over its nodes must not restart or reboot anything.
  static SortedMap<PackageRef, PackageRecord> order(
      SortedMap<PackageRef, PackageRecord> stored,
      NodeRecord record,
      Map<String, PackageSpec> packages) {
    if (record.managed().present()
        || stored.size() < 2
        || !(IDLE_STATUSES.contains(record.statusText())
            || IDLE_STATUSES.contains(record.statusLabel()))) {
      return stored;
    }
    SortedMap<PackageRef, PackageRecord> ordered = new TreeMap<>(stored);
    for (PackageSpec spec : packages.values()) {
      List<PackageRecord> versions =
          stored.values().stream().filter(each -> each.ref().name().equals(spec.name())).toList();
      PackageRecord wanted = stored.get(spec.ref());
      if (wanted != null
          && versions.size() > 1
          && PackageProgress.done(spec, Map.of(spec.ref(), wanted), List.of())
          && versions.stream().allMatch(each -> each.sequence() == 0 && !each.inUninstallCycle())) {
        ordered.put(spec.ref(), wanted.inSequence(1));
      }
    }
    return ordered;
  }
}
