package io.nodewright.controller.action;

import java.util.Comparator;

/// The order of requests: by level, then oldest sequence first.
///
/// @param number the sequence's position in start order; lower is older
record Priority(Level level, long number) implements Comparable<Priority> {

  private static final Comparator<Priority> ORDER =
      Comparator.comparing(Priority::level).thenComparingLong(Priority::number);

  @Override
  public int compareTo(Priority other) {
    return ORDER.compare(this, other);
  }

  /// Priority levels, most urgent first.
  enum Level {
    /// Actions on the NodeWright itself, which its next reconcile waits for.
    OWN,
    /// A node with work in progress.
    IN_PROGRESS,
    /// A node on which work is about to start.
    NEW
  }
}
