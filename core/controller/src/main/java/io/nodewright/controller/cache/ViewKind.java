package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/// How objects of one kind are cached.
///
/// @param <T> the kind
/// @param <V> the view
public interface ViewKind<T extends HasMetadata, V> {

  /// A new, empty object of the kind.
  T empty();

  /// The key under which an object is cached.
  default String key(T object) {
    return object.getMetadata().getName();
  }

  /// What is kept of the object; empty when it is none of ours.
  Optional<V> view(T object);

  /// How two views of the same object differ.
  Difference difference(V before, V now);

  /// Whether the object counts as deleted as soon as it leaves the watch. If not, a live read must
  /// confirm it, because a list can be incomplete.
  default boolean mayVanish(V view) {
    return true;
  }

  /// How two views differ.
  enum Difference {
    /// Equal. The old instance is kept, so that plans cached for it stay valid.
    NONE,
    /// Only the resourceVersion differs. It is stored for preconditions, but nothing is enqueued.
    VERSION,
    /// Something differs that decisions depend on.
    MEANING
  }
}
