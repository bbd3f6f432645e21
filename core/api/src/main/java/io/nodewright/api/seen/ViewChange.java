package io.nodewright.api.seen;

/// A change to the cached view of an object.
public sealed interface ViewChange<V> {

  /// The object was added.
  record Appeared<V>(V now) implements ViewChange<V> {}

  /// The object was updated, and its view differs.
  record Changed<V>(V before, V now) implements ViewChange<V> {}

  /// The object was deleted.
  record Gone<V>(V before) implements ViewChange<V> {}
}
