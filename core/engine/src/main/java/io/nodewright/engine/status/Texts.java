package io.nodewright.engine.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/// Messages for conditions. Clients match on their wording.
public final class Texts {

  private static final int MAX_LISTED = 10;
  private static final int MALFORMED_LISTED = 5;
  private static final int MALFORMED_NAME = 10;

  private static final List<Status> BUCKETS =
      List.of(
          Status.IN_PROGRESS,
          Status.BLOCKED,
          Status.ERRORING,
          Status.WAITING,
          Status.PAUSED,
          Status.DISABLED,
          Status.UNKNOWN);

  private Texts() {}

  /// Formats up to ten names as ` (a, b)`. Returns an empty string for none, and a truncation
  /// notice for more.
  public static String nodeList(Collection<String> names) {
    if (names.isEmpty()) {
      return "";
    }
    return names.size() > MAX_LISTED
        ? " (list truncated; see controller logs)"
        : " (" + String.join(", ", names) + ")";
  }

  /// The message of the `Ready` condition.
  ///
  /// @param complete the names of the nodes on which every package is complete
  /// @param statuses the status of each selected node
  public static String ready(Collection<String> complete, SortedMap<String, Status> statuses) {
    Map<Status, List<String>> buckets = new EnumMap<>(Status.class);
    statuses.forEach(
        (node, status) -> {
          if (status != Status.COMPLETE) { // complete nodes are listed separately
            buckets.computeIfAbsent(status, _ -> new ArrayList<>()).add(node);
          }
        });
    StringBuilder text =
        new StringBuilder()
            .append(complete.size())
            .append('/')
            .append(statuses.size())
            .append(" nodes complete")
            .append(nodeList(complete));
    for (Status bucket : BUCKETS) {
      List<String> nodes = buckets.get(bucket);
      if (nodes != null) {
        text.append(", ")
            .append(nodes.size())
            .append(' ')
            .append(bucket == Status.IN_PROGRESS ? "in progress" : bucket.word())
            .append(nodeList(nodes));
      }
    }
    return text.toString();
  }

  /// The message of `NodesIgnored` or `TaintNotTolerable` while it is true.
  ///
  /// @param one the cause, as worded when the nodes are listed
  /// @param many the cause, as worded when there are too many to list
  public static String skipped(SortedSet<String> names, String one, String many) {
    return names.size() > MAX_LISTED
        ? names.size() + " nodes have " + many + ". Skipping."
        : "Node [" + String.join(", ", names) + "] has " + one + ". Skipping.";
  }

  /// The message of `NodeStateMalformed`.
  public static String malformed(SortedSet<String> names) {
    List<String> shown =
        names.stream()
            .limit(MALFORMED_LISTED)
            .map(
                name ->
                    name.length() > MALFORMED_NAME
                        ? name.substring(0, MALFORMED_NAME) + "..."
                        : name)
            .toList();
    String more =
        names.size() > MALFORMED_LISTED
            ? " and " + (names.size() - MALFORMED_LISTED) + " more"
            : "";
    return "nodeState annotation cannot be parsed on "
        + names.size()
        + " node(s): "
        + String.join(", ", shown)
        + more;
  }

  /// Joins up to ten names, and says how many more there are.
  public static String some(Collection<String> names) {
    List<String> shown = names.stream().limit(MAX_LISTED).toList();
    String more = names.size() > MAX_LISTED ? " and " + (names.size() - MAX_LISTED) + " more" : "";
    return String.join(", ", shown) + more;
  }

  /// The text on one line, cut after `limit` characters with a notice.
  public static String abridged(String text, int limit) {
    String line = text.replaceAll("[\\p{Cc}\\v]+", " ").strip();
    return line.codePointCount(0, line.length()) > limit
        ? line.substring(0, line.offsetByCodePoints(0, limit)) + " [truncated]"
        : line;
  }
}
