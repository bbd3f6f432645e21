package io.nodewright.cli.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Lists objects, from the API server or from a watch cache.
public interface Lister {

  /// Lists a collection, converts each object with `view`, and drops the empty results.
  ///
  /// @param path of the collection, with any selectors
  /// @param view must do the same conversion in every call for `path`, as results may be cached
  <T, V> List<V> list(String path, Class<T> kind, Function<T, Optional<V>> view);

  /// Whether listing a path also opens a watch on it, which stays open after the call.
  default boolean watches() {
    return false;
  }
}
