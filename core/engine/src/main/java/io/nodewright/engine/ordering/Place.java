package io.nodewright.engine.ordering;

import java.util.Comparator;

/// The sort key that determines in which order NodeWrights run: ascending priority, then name.
///
/// @param priority 1 or more; lower runs first
public record Place(int priority, String name) implements Comparable<Place> {

  private static final Comparator<Place> ORDER =
      Comparator.comparingInt(Place::priority).thenComparing(Place::name);

  @Override
  public int compareTo(Place other) {
    return ORDER.compare(this, other);
  }
}
