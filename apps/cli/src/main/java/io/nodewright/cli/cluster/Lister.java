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

  /// Like [#list], but empty if RBAC forbids the request or the resource is not served.
  default <T, V> List<V> listIfAllowed(String path, Class<T> kind, Function<T, Optional<V>> view) {
    try {
      return list(path, kind, view);
    } catch (ApiFailure e) {
      if (!e.forbidden() && !e.notFound()) {
        throw e;
      }
      return List.of();
    }
  }

  /// Whether listing a path also opens a watch on it, which stays open after the call.
  default boolean watches() {
    return false;
  }
}
