package io.nodewright.simulation.node;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// The steps of every simulated package, in execution order. [PackageFiles] models their effects.
/// Simulated check steps do not inspect the host, so only the invariants can detect wrong files.
enum PackageStep {
  /// Skipped if the agent has marked it as done.
  INSTALL_PAYLOAD(Mode.APPLY, false),
  /// Runs in every attempt.
  INSTALL_LINKS(Mode.APPLY, true),
  UPGRADE_PAYLOAD(Mode.UPGRADE, false),
  UPGRADE_LINKS(Mode.UPGRADE, true),
  CONFIGURE(Mode.CONFIG, false),
  FINISH(Mode.POST_INTERRUPT, false),
  REMOVE_LINKS(Mode.UNINSTALL, true),
  REMOVE_PAYLOAD(Mode.UNINSTALL, false);

  private final Mode mode;
  private final boolean alwaysRuns;

  PackageStep(Mode mode, boolean alwaysRuns) {
    this.mode = mode;
    this.alwaysRuns = alwaysRuns;
  }

  static List<PackageStep> of(Mode mode) {
    return Arrays.stream(values()).filter(script -> script.mode == mode).toList();
  }

  /// The package's `config.json`.
  static PackageConfig manifest(String name, String version) {
    Map<Mode, List<Step>> modes = new EnumMap<>(Mode.class);
    for (PackageStep script : values()) {
      modes.computeIfAbsent(script.mode, mode -> of(mode).stream().map(PackageStep::step).toList());
    }
    return new PackageConfig(name, version, List.of(), modes);
  }

  Step step() {
    String path = name().toLowerCase(Locale.ROOT) + ".sh";
    return new Step(path, path, List.of(), List.of(0L), true, alwaysRuns, false, new TreeMap<>());
  }
}
