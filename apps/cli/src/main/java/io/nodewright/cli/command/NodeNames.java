package io.nodewright.cli.command;

import java.util.List;

/// Formats a list of node names for messages.
final class NodeNames {

  private static final int MAX_LISTED = 20;

  private NodeNames() {}

  /// Returns text such as `2 nodes: gpu1, gpu2`. Long lists are truncated.
  static String counted(List<String> names) {
    if (names.isEmpty()) {
      return "0 nodes";
    }
    String listed = String.join(", ", names.subList(0, Math.min(MAX_LISTED, names.size())));
    String more =
        names.size() > MAX_LISTED ? " and %d more".formatted(names.size() - MAX_LISTED) : "";
    return "%d node%s: %s%s".formatted(names.size(), names.size() == 1 ? "" : "s", listed, more);
  }
}
