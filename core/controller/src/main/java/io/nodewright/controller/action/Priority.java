package io.nodewright.controller.action;

import java.util.Comparator;

/// The order of requests: by level, then oldest sequence first.
///
/// @param number counts sequences as they start
record Priority(Level level, long number) implements Comparable<Priority> {

  private static final Comparator<Priority> ORDER =
      Comparator.comparing(Priority::level).thenComparingLong(Priority::number);

  @Override
  public int compareTo(Priority other) {
    return ORDER.compare(this, other);
  }

  /// Most urgent first.
  enum Level {
    /// A NodeWright's own sequence, which its next reconcile waits for.
    OWN,
    /// A node with work in progress.
    IN_PROGRESS,
    /// A node that is starting.
    NEW
  }
}
