package io.nodewright.cli.command;

import io.nodewright.cli.console.Failure;
import io.nodewright.engine.lifecycle.NodeState;

/// The value of `--package`: `<name>[:<version>]`.
///
/// @param version empty for all versions
record PackageArgument(String name, String version) {

  static PackageArgument parse(String text) {
    int colon = text.indexOf(':');
    String name = colon < 0 ? text : text.substring(0, colon);
    String version = colon < 0 ? "" : text.substring(colon + 1);
    if (name.isBlank() || (colon >= 0 && version.isBlank())) {
      throw new Failure("invalid --package \"" + text + "\": expected <name> or <name>:<version>");
    }
    return new PackageArgument(name, version);
  }

  String shown() {
    return version.isEmpty() ? name : name + ":" + version;
  }

  /// Whether the node state may contain the package: true if it has any version of the package, or
  /// cannot be parsed.
  boolean mayBeIn(NodeState state) {
    return switch (state) {
      case NodeState.Known known ->
          known.entries().keySet().stream().anyMatch(ref -> ref.name().equals(name));
      case NodeState.Unreadable _ -> true;
    };
  }

  boolean matchesEntryIn(NodeState state) {
    return switch (state) {
      case NodeState.Known known ->
          known.entries().keySet().stream()
              .anyMatch(
                  ref ->
                      ref.name().equals(name)
                          && (version.isEmpty() || ref.version().equals(version)));
      case NodeState.Unreadable _ -> false;
    };
  }
}
