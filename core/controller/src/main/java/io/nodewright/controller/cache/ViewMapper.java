package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/// Converts objects of one kind to the views that a [TrimmedCache] stores, and compares views.
///
/// @param <T> the Kubernetes resource type
/// @param <V> the cached view
public interface ViewMapper<T extends HasMetadata, V> {

  /// A new, empty object of the kind.
  T empty();

  /// The key under which an object is cached.
  default String key(T object) {
    return object.getMetadata().getName();
  }

  /// The view to cache; empty if the object does not belong to the operator.
  Optional<V> view(T object);

  Difference difference(V before, V now);

  /// Whether the object counts as deleted as soon as it leaves the watch. If not, a live read must
  /// confirm it, because a list can be incomplete.
  default boolean mayVanish(V view) {
    return true;
  }

  /// Whether the object should be gone within seconds, so that staying suggests a lost event.
  default boolean aboutToGo(V view) {
    return false;
  }

  /// How two views of the same object differ.
  enum Difference {
    /// Equal. The old instance is kept, so that the engine's cached results for it stay valid.
    NONE,
    /// Only the resourceVersion differs. It is stored for preconditions, but nothing is enqueued.
    VERSION,
    /// A field that decisions depend on differs.
    CONTENT
  }
}
