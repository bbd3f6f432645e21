package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Maps objects of all namespaces, keyed by UID because their names are not unique.
record UidMapper<T extends HasMetadata, V>(Supplier<T> constructor, Function<T, Optional<V>> views)
    implements ViewMapper<T, V> {
  @Override
  public T empty() {
    return constructor.get();
  }

  @Override
  public String key(T object) {
    return object.getMetadata().getUid();
  }

  @Override
  public Optional<V> view(T object) {
    return views.apply(object);
  }

  @Override
  public Difference difference(V before, V now) {
    return Caches.compareViews(before, now);
  }
}
