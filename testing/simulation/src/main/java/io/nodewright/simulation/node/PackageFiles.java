package io.nodewright.simulation.node;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The files of one package on a host. A step marks its files as partial when it starts and as
/// complete when it succeeds, so a failed or killed step leaves partial files.
final class PackageFiles {

  private static final String PARTIAL = "partial ";

  private String payload = "";
  private String links = "";
  private String configured = "";
  private final SortedMap<String, String> config = new TreeMap<>();
  private final Map<String, Instant> configChanged = new HashMap<>();
  private boolean configChecked;
  private boolean edited;

  /// The versions whose uninstall removes all of the package's files: the last configured version
  /// and any installed since. Uninstalling another version removes only that version's files. An
  /// empty set means that nothing is fully installed, so any uninstall removes everything.
  private final Set<String> removers = new HashSet<>();

  void start(PackageStep script, Host.StageRun run) {
    String version = run.ref().version();
    switch (script) {
      case INSTALL_PAYLOAD, UPGRADE_PAYLOAD -> payload = PARTIAL + version;
      case INSTALL_LINKS, UPGRADE_LINKS -> links = PARTIAL + version;
      case CONFIGURE -> startConfig(run);
      case REMOVE_LINKS -> startRemoval(version);
      case REMOVE_PAYLOAD -> payload = removes(version, payload) ? PARTIAL + version : payload;
      case FINISH -> {}
    }
  }

  void finish(PackageStep script, Host.StageRun run) {
    String version = run.ref().version();
    switch (script) {
      case INSTALL_PAYLOAD, UPGRADE_PAYLOAD -> {
        payload = version;
        edited = false;
      }
      case INSTALL_LINKS, UPGRADE_LINKS -> {
        links = version;
        if (!removers.isEmpty()) {
          removers.add(version);
        }
      }
      case CONFIGURE -> {
        config.clear();
        config.putAll(run.config());
        configured = version;
      }
      case REMOVE_LINKS -> links = removes(version, links) ? "" : links;
      case REMOVE_PAYLOAD -> finishRemoval(version);
      case FINISH -> {}
    }
  }

  private void startConfig(Host.StageRun run) {
    removers.clear();
    removers.add(run.ref().version());
    Set<String> keys = new TreeSet<>(config.keySet());
    keys.addAll(run.config().keySet());
    for (String key : keys) {
      if (!Objects.equals(config.get(key), run.config().get(key))) {
        config.put(key, PARTIAL + run.config().getOrDefault(key, "removal"));
        configChanged.put(key, run.at());
      }
    }
  }

  private void startRemoval(String version) {
    // The next `config` counts as a first installation, even if this uninstall is cancelled.
    configChecked = false;
    if (removers.contains(version)) {
      removers.clear();
    }
    links = removes(version, links) ? PARTIAL + version : links;
  }

  private void finishRemoval(String version) {
    payload = removes(version, payload) ? "" : payload;
    if (removers.isEmpty()) {
      config.clear();
      configured = "";
    }
  }

  private boolean removes(String version, String file) {
    return removers.isEmpty() || file.equals(PARTIAL + version) || file.equals(version);
  }

  /// Simulates a manual edit of the file that [PackageStep#INSTALL_PAYLOAD] writes. The agent
  /// normally skips that step on a rerun, so only a forced rerun repairs it.
  void editByHand() {
    edited = !payload.isEmpty();
  }

  boolean edited() {
    return edited;
  }

  void configChecked() {
    configChecked = true;
  }

  /// Whether no `config` stage has passed its checks since the last uninstall began, or ever.
  boolean firstConfig() {
    return !configChecked;
  }

  Instant configChanged(String key) {
    return configChanged.getOrDefault(key, Instant.MIN);
  }

  Host.InstalledFiles contents() {
    String version =
        payload.equals(links) ? payload : "payload \"%s\", links \"%s\"".formatted(payload, links);
    return new Host.InstalledFiles(version, config, configured);
  }
}
