package io.nodewright.simulation.invariant;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.node.Host.PackageInstallKey;
import io.nodewright.simulation.scenario.PackageDraft;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Derives from the spec history which config changes require an interrupt. A change to a key
/// requires one only if a `configInterrupts` entry matched the key at the time of the edit and is
/// still in the spec. An entry that was removed with its key, or added later, does not count.
final class DeclaredInterrupts {

  /// The interrupts required when a change to one config key reaches a host after `since`.
  record Declaration(List<Interrupt.Of> interrupts, Instant since) {}

  private final Map<PackageInstallKey, SortedMap<String, Declaration>> declared = new HashMap<>();
  private final Map<PackageInstallKey, SortedMap<String, String>> lastConfig = new HashMap<>();

  /// The package's declarations for each config key, including removed keys that a wildcard
  /// matches.
  SortedMap<String, Declaration> of(PackageInstallKey installation) {
    return declared.getOrDefault(installation, Collections.emptySortedMap());
  }

  void specStored(NodeWrightView view, Instant at) {
    for (PackageSpec spec : view.spec().packages().values()) {
      update(new PackageInstallKey(view.name(), spec.name()), spec, at);
    }
  }

  private void update(PackageInstallKey installation, PackageSpec spec, Instant at) {
    SortedMap<String, Declaration> byKey =
        declared.computeIfAbsent(installation, _ -> new TreeMap<>());
    Map<String, String> before = lastConfig.getOrDefault(installation, new TreeMap<>());
    lastConfig.put(installation, spec.configMap());
    Set<String> keys = new TreeSet<>(byKey.keySet());
    keys.addAll(before.keySet());
    keys.addAll(spec.configMap().keySet());
    for (String key : keys) {
      List<Interrupt.Of> interrupts = matching(spec, key);
      byKey.computeIfPresent(key, (_, old) -> old.interrupts().equals(interrupts) ? old : null);
      if (!interrupts.isEmpty() && !Objects.equals(before.get(key), spec.configMap().get(key))) {
        byKey.putIfAbsent(key, new Declaration(interrupts, at));
      }
    }
  }

  static List<Interrupt.Of> matching(PackageSpec spec, String key) {
    return spec.configInterrupts().entrySet().stream()
        .filter(entry -> PackageDraft.matches(entry.getKey(), key))
        .map(Map.Entry::getValue)
        .toList();
  }
}
