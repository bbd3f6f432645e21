package io.nodewright.api.admission;

import java.util.List;

/// Abbreviates a list of node names for a message.
final class NodeNameSummary {

  private static final int SHOWN = 5;

  private NodeNameSummary() {}

  /// Lists the first five names, followed by a count of the rest, such as `and 3 more`.
  static String of(List<String> names) {
    String first = String.join(", ", names.subList(0, Math.min(SHOWN, names.size())));
    return names.size() > SHOWN ? first + " and " + (names.size() - SHOWN) + " more" : first;
  }
}
