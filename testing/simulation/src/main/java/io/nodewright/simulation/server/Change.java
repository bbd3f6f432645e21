package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A write that the API server stored.
///
/// @param number the resulting resourceVersion
/// @param who the name of the client that wrote
/// @param before null if the object was created
/// @param after null if the object was removed
public record Change<T extends HasMetadata>(
    long number,
    Instant at,
    String who,
    Kind<T> kind,
    String name,
    @Nullable T before,
    @Nullable T after) {

  public enum Type {
    ADDED,
    MODIFIED,
    DELETED
  }

  public Type type() {
    if (before == null) {
      return Type.ADDED;
    }
    return after == null ? Type.DELETED : Type.MODIFIED;
  }

  /// The object after the change, or its last state if it was removed. A removed object has the
  /// resourceVersion of its deletion.
  public T object() {
    T object = after == null ? before : after;
    if (object == null) {
      throw new IllegalStateException("a change of nothing");
    }
    return object;
  }
}
