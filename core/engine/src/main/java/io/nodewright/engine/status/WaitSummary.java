package io.nodewright.engine.status;

import java.util.List;

/// An entry of `status.waits`: the nodes that are held for one reason.
///
/// @param first the wait of the first such node in name order; its start time is always known
/// @param nodeCount at least 1
public record WaitSummary(Verdict first, int nodeCount) {

  public WaitSummary {
    if (nodeCount < 1 || !(first.since() instanceof Since.At)) {
      throw new IllegalArgumentException(
          "a stored wait needs a start time and a positive nodeCount, got %s and %d"
              .formatted(first.since(), nodeCount));
    }
  }

  /// The waits of a status that was written before `status.waits` existed.
  public static List<WaitSummary> fromOlderStatus(List<Condition> conditions) {
    return HeldMessageParser.parse(conditions);
  }
}
