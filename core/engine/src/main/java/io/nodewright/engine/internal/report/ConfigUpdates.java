package io.nodewright.engine.internal.report;

import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.lifecycle.ConfigKeyPattern;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Derives `status.configUpdates`: for each package, the changed `configMap` keys that some node
/// has not finished applying.
final class ConfigUpdates {

  private ConfigUpdates() {}

  static SortedMap<String, List<String>> of(Scope scope) {
    SortedMap<String, List<String>> before = scope.context().targets().inheritedKeys();
    SortedMap<String, SortedSet<String>> keys = new TreeMap<>();
    SortedSet<String> digests = new TreeSet<>();
    for (NodeContext node : scope.representatives().values()) {
      if (!node.record().managed().present() && !(node.settled() && node.entries().isEmpty())) {
        return before; // keep an older operator's keys until every node has `managed_<name>`
      }
      for (PackageSpec spec : node.settled() ? List.<PackageSpec>of() : node.packages().values()) {
        PackageRecord entry = node.entries().get(spec.ref());
        if (entry != null
            && !entry.inUninstallCycle()
            && !PackageProgress.done(spec, node.entries(), List.of())) {
          SortedSet<String> changed =
              keys.computeIfAbsent(
                  spec.name(), name -> new TreeSet<>(before.getOrDefault(name, List.of())));
          changed.addAll(entry.pending().changedKeys());
          changed.removeIf(ConfigKeyPattern::isOfVersion);
          if (digests.add(spec.name() + " " + entry.configDigest())) {
            changed.addAll(spec.checksum().changedSince(entry.configDigest()));
          }
        }
      }
    }
    SortedMap<String, List<String>> updates = new TreeMap<>();
    keys.forEach((name, changed) -> updates.put(name, List.copyOf(changed)));
    updates.values().removeIf(List::isEmpty);
    return updates;
  }
}
