package io.nodewright.cli.console;

import java.util.Locale;

/// The values of `--output`.
public enum Format {
  TABLE,
  WIDE,
  JSON,
  YAML,
  NAME;

  /// Reads the value of `--output`; lower case only.
  ///
  /// @throws Failure if the format is unknown
  public static Format of(String text) {
    for (Format each : values()) {
      if (each.word().equals(text)) {
        return each;
      }
    }
    throw new Failure("invalid output format \"" + text + "\": expected table, json, yaml or wide");
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Whether the format is meant for scripts rather than people.
  public boolean document() {
    return this == JSON || this == YAML || this == NAME;
  }
}
