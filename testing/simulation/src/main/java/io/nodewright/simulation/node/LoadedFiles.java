package io.nodewright.simulation.node;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.simulation.node.Host.Installation;
import io.nodewright.simulation.node.Host.Installed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// The package files that a host's kernel and services loaded when they last started. A reboot or a
/// restart of all services also counts as a restart of each individual service.
final class LoadedFiles {

  private Map<Installation, Installed> atBoot = new HashMap<>();
  private Map<Installation, Installed> atRestartOfAll = new HashMap<>();
  private final Map<String, Map<Installation, Installed>> atRestartOf = new HashMap<>();

  void booted(Map<Installation, Installed> disk) {
    atBoot = new HashMap<>(disk);
    restartedAll(disk);
  }

  void restartedAll(Map<Installation, Installed> disk) {
    atRestartOfAll = new HashMap<>(disk);
    atRestartOf.clear();
  }

  void restarted(String unit, Map<Installation, Installed> disk) {
    atRestartOf.put(unit, new HashMap<>(disk));
  }

  /// Marks a first installation's config as loaded without a restart. Only later edits need one,
  /// through `configInterrupts`.
  void firstConfigured(Installation installation, SortedMap<String, String> config) {
    List<Map<Installation, Installed>> all = new ArrayList<>(atRestartOf.values());
    all.addAll(List.of(atBoot, atRestartOfAll));
    for (Map<Installation, Installed> loaded : all) {
      Installed before = loaded.getOrDefault(installation, Installed.NOTHING);
      loaded.put(installation, new Installed(before.version(), config, before.configured()));
    }
  }

  /// The package's files as loaded at the last boot or service restart, depending on `interrupt`.
  List<Installed> of(Installation installation, Interrupt.Of interrupt) {
    List<Map<Installation, Installed>> loaded =
        switch (interrupt.type()) {
          case REBOOT -> List.of(atBoot);
          case RESTART_ALL_SERVICES -> List.of(atRestartOfAll);
          case SERVICE ->
              interrupt.services().stream()
                  .map(unit -> atRestartOf.getOrDefault(unit, atRestartOfAll))
                  .toList();
          case NOOP -> List.of();
        };
    return loaded.stream().map(each -> each.getOrDefault(installation, Installed.NOTHING)).toList();
  }
}
