package io.nodewright.engine.names;

import org.jspecify.annotations.Nullable;

/// Looks up ascending keys in a [ByName] with a single forward scan.
public final class Cursor<V> {

  private final ByName<V> map;
  private int next;

  Cursor(ByName<V> map) {
    this.map = map;
  }

  /// The value for this key, or null if it is absent. The key must not be lower than that of the
  /// previous call.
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
