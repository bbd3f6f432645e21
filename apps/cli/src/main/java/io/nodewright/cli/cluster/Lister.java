package io.nodewright.cli.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Lists objects, from the API server or from a watch cache.
public interface Lister {

  /// Converts each object and returns the results that are present.
  ///
  /// @param path of the collection, with any selectors
  /// @param view must be equivalent in every call with this path, since results may be cached
  <T, V> List<V> list(String path, Class<T> kind, Function<T, Optional<V>> view);

  /// Whether each path that is listed keeps a watch open.
  default boolean watches() {
    return false;
  }
}
