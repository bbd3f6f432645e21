package io.nodewright.simulation.node;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.simulation.node.Host.InstalledFiles;
import io.nodewright.simulation.node.Host.PackageInstallKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// The package files that a host's kernel and services loaded when they last started. A reboot or a
/// restart of all services also counts as a restart of each individual service.
final class LoadedFiles {

  private Map<PackageInstallKey, InstalledFiles> atBoot = new HashMap<>();
  private Map<PackageInstallKey, InstalledFiles> atRestartOfAll = new HashMap<>();
  private final Map<String, Map<PackageInstallKey, InstalledFiles>> atRestartOf = new HashMap<>();

  void booted(Map<PackageInstallKey, InstalledFiles> disk) {
    atBoot = new HashMap<>(disk);
    restartedAll(disk);
  }

  void restartedAll(Map<PackageInstallKey, InstalledFiles> disk) {
    atRestartOfAll = new HashMap<>(disk);
    atRestartOf.clear();
  }

  void restarted(String unit, Map<PackageInstallKey, InstalledFiles> disk) {
    atRestartOf.put(unit, new HashMap<>(disk));
  }

  /// Marks a first installation's config as loaded without a restart. Only later edits need one,
  /// through `configInterrupts`.
  void firstConfigured(PackageInstallKey installation, SortedMap<String, String> config) {

    for (Map<PackageInstallKey, InstalledFiles> loaded : all()) {
      InstalledFiles before = loaded.getOrDefault(installation, InstalledFiles.NOTHING);
      loaded.put(installation, new InstalledFiles(before.version(), config, before.configured()));
    }
  }

  /// The package's files as loaded at the last boot or service restart, depending on `interrupt`.
  List<InstalledFiles> of(PackageInstallKey installation, Interrupt.Of interrupt) {
    List<Map<PackageInstallKey, InstalledFiles>> loaded =
        switch (interrupt.type()) {
          case REBOOT -> List.of(atBoot);
          case RESTART_ALL_SERVICES -> List.of(atRestartOfAll);
          case SERVICE ->
              interrupt.services().stream()
                  .map(unit -> atRestartOf.getOrDefault(unit, atRestartOfAll))
                  .toList();
          case NOOP -> List.of();
        };
    return loaded.stream()
        .map(each -> each.getOrDefault(installation, InstalledFiles.NOTHING))
        .toList();
  }

  void reloaded(PackageInstallKey installation, InstalledFiles files) {
    all().forEach(loaded -> loaded.put(installation, files));
  }

  boolean everywhere(PackageInstallKey installation, InstalledFiles files) {
    return all().stream().allMatch(loaded -> files.equals(loaded.get(installation)));
  }

  private List<Map<PackageInstallKey, InstalledFiles>> all() {
    List<Map<PackageInstallKey, InstalledFiles>> all = new ArrayList<>(atRestartOf.values());
    all.addAll(List.of(atBoot, atRestartOfAll));
    return all;
  }
}
