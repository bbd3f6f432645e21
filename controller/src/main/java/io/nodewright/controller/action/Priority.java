package io.nodewright.controller.action;

import java.util.Comparator;

/// Whose request is sent first: by level, and in a level the list that was handed over first, with
/// all of its requests.
///
/// @param level lower ones first
/// @param number ascending, one per list
record Priority(Level level, long number) implements Comparable<Priority> {

  private static final Comparator<Priority> ORDER =
      Comparator.comparing(Priority::level).thenComparingLong(Priority::number);

  @Override
  public int compareTo(Priority other) {
    return ORDER.compare(this, other);
  }

  /// What a list is about, most urgent first.
  enum Level {
    /// A NodeWright's own list: its next pass waits for it.
    OWN,
    /// A node that goes on with what was begun.
    IN_PROGRESS,
    /// A node that begins.
    NEW
  }
}
