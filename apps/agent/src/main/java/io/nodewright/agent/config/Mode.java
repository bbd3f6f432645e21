package io.nodewright.agent.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A list of steps in config.json: a stage, the check of a stage, or an inspection.
public enum Mode {
  UNINSTALL("uninstall"),
  UNINSTALL_CHECK("uninstall-check"),
  UPGRADE("upgrade"),
  UPGRADE_CHECK("upgrade-check"),
  APPLY("apply"),
  APPLY_CHECK("apply-check"),
  CONFIG("config"),
  CONFIG_CHECK("config-check"),
  INTERRUPT("interrupt"),
  POST_INTERRUPT("post-interrupt"),
  POST_INTERRUPT_CHECK("post-interrupt-check"),
  NEEDS_INTERRUPT("needs-interrupt"),
  RECHECK("recheck");

  private final String id;

  Mode(String id) {
    this.id = id;
  }

  /// The mode's name on the command line and in config.json.
  public String id() {
    return id;
  }

  /// Looks up a mode by its case-sensitive name.
  public static Optional<Mode> of(String word) {
    for (Mode mode : values()) {
      if (mode.id.equals(word)) {
        return Optional.of(mode);
      }
    }
    return Optional.empty();
  }

  /// All mode names, comma-separated, for messages.
  public static String allIds() {
    List<String> words = new ArrayList<>();
    for (Mode mode : values()) {
      words.add(mode.id);
    }
    return String.join(", ", words);
  }

  /// Whether this is a check mode, in which every step runs and none writes a completion marker.
  public boolean isCheck() {
    return switch (this) {
      case UNINSTALL_CHECK, UPGRADE_CHECK, APPLY_CHECK, CONFIG_CHECK, POST_INTERRUPT_CHECK -> true;
      case UNINSTALL, UPGRADE, APPLY, CONFIG, INTERRUPT, POST_INTERRUPT -> false;
      case NEEDS_INTERRUPT, RECHECK -> false;
    };
  }

  /// The mode that verifies this one, such as `apply-check` for `apply`; empty for check modes and
  /// `interrupt`. A package that has steps in a mode must also have steps in its check mode.
  public Optional<Mode> check() {
    return switch (this) {
      case UNINSTALL -> Optional.of(UNINSTALL_CHECK);
      case UPGRADE -> Optional.of(UPGRADE_CHECK);
      case APPLY -> Optional.of(APPLY_CHECK);
      case CONFIG -> Optional.of(CONFIG_CHECK);
      case POST_INTERRUPT -> Optional.of(POST_INTERRUPT_CHECK);
      case UNINSTALL_CHECK, UPGRADE_CHECK, APPLY_CHECK, CONFIG_CHECK -> Optional.empty();
      case INTERRUPT, POST_INTERRUPT_CHECK, NEEDS_INTERRUPT, RECHECK -> Optional.empty();
    };
  }

  /// Whether the mode belongs in `optional_modes`, because older agents reject it in `modes`.
  public boolean optional() {
    return this == NEEDS_INTERRUPT || this == RECHECK;
  }

  /// The top-level field of config.json that holds its steps.
  public String field() {
    return optional() ? SchemaV1.OPTIONAL_MODES : "modes";
  }

  /// Whether the package is being removed, in which case its config files and `root_dir` are
  /// ignored.
  public boolean uninstalls() {
    return this == UNINSTALL || this == UNINSTALL_CHECK;
  }

  /// Whether steps receive the previous and the current version.
  public boolean upgrades() {
    return this == UPGRADE || this == UPGRADE_CHECK;
  }

  /// Whether this mode skips steps that have a completion marker, unless they set `idempotence`.
  public boolean skipsDoneSteps() {
    return this == APPLY || this == POST_INTERRUPT;
  }
}
