package io.nodewright.cli.plan;

import io.nodewright.engine.names.ByName;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Objects keyed by name. Returns the same immutable map until something changes, so that the
/// engine can reuse its caches.
final class SnapshotCachingMap<V> {
  private final SortedMap<String, V> views = new TreeMap<>();
  private @Nullable ByName<V> snapshot;

  /// Stores the view, and returns whether it differs from the one it replaces.
  boolean put(String name, V view) {
    snapshot = null;
    return !view.equals(views.put(name, view));
  }

  void remove(String name) {
    snapshot = null;
    views.remove(name);
  }

  Optional<V> find(String name) {
    return Optional.ofNullable(views.get(name));
  }

  SortedMap<String, V> all() {
    if (snapshot == null) {
      snapshot = ByName.copyOf(views);
    }
    return snapshot;
  }
}
