package io.nodewright.engine.names;

import org.jspecify.annotations.Nullable;

/// A walk along names that come in order.
///
/// @param <V> of the values
public final class Cursor<V> {

  private final ByName<V> map;
  private int next;

  Cursor(ByName<V> map) {
    this.map = map;
  }

  /// The value of that name, null when there is none. No name comes before one that was asked for.
  public @Nullable V at(String name) {
    while (next < map.size()) {
      String here = map.name(next);
      int order = here.equals(name) ? 0 : here.compareTo(name);
      if (order >= 0) {
        return order == 0 ? map.value(next) : null;
      }
      next++;
    }
    return null;
  }
}
