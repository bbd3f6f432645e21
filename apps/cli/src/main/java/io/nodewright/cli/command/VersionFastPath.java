package io.nodewright.cli.command;

import java.util.List;

/// Prints the plugin's version without building the command tree, which takes most of the startup
/// time. Scripts request the version often.
public final class VersionFastPath {

  private static final List<List<String>> COMMAND_LINES =
      List.of(
          List.of("--version"),
          List.of("version", "--client-only"),
          List.of("version", "--client"));

  private VersionFastPath() {}

  /// Whether the arguments request only the plugin's version.
  public static boolean matches(List<String> words) {
    return COMMAND_LINES.contains(words);
  }

  public static String line() {
    return VersionCommand.pluginLine(BuildInfo.read());
  }
}
