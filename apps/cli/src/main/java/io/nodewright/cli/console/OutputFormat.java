package io.nodewright.cli.console;

import java.util.Locale;

/// The values of `--output`.
public enum OutputFormat {
  TABLE,
  WIDE,
  JSON,
  YAML,
  NAME;

  /// Reads the value of `--output`; lower case only.
  ///
  /// @throws Failure if the format is unknown
  public static OutputFormat of(String text) {
    for (OutputFormat each : values()) {
      if (each.flagValue().equals(text)) {
        return each;
      }
    }
    throw new Failure("invalid output format \"" + text + "\": expected table, json, yaml or wide");
  }

  public String flagValue() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Whether the format is meant for scripts rather than people.
  public boolean machineReadable() {
    return this == JSON || this == YAML || this == NAME;
  }
}
