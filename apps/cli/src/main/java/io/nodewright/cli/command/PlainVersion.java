package io.nodewright.cli.command;

import java.util.List;

/// Prints the plugin's version without building the command tree, which takes most of the startup
/// time. Scripts request the version often.
public final class PlainVersion {

  private static final List<List<String>> ASKED =
      List.of(
          List.of("--version"),
          List.of("version", "--client-only"),
          List.of("version", "--client"));

  private PlainVersion() {}

  /// Whether the arguments request only the plugin's version.
  public static boolean asked(List<String> words) {
    return ASKED.contains(words);
  }

  public static String line() {
    return VersionCommand.pluginLine(BuildInfo.read());
  }
}
