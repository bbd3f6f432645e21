package io.nodewright.simulation.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.controller.cache.TrimmedCache;
import io.nodewright.controller.cache.ViewMapper;
import io.nodewright.controller.port.Query;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.WatchStream;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Applies lists and watch events to a store, as fabric8's informer does.
record Informer<T extends HasMetadata>(
    Query<T> query, ItemStore<T> store, SimulatedScheduler scheduler, Consumer<String> onList)
    implements WatchStream.Listener<T> {
  @Override
  public boolean selects(T object) {
    return matches(query, object);
  }

  @Override
  public void listed(List<T> all, long version) {
    scheduler.call(
        "late list",
        () -> {
          Set<String> keys = all.stream().map(store::getKey).collect(Collectors.toSet());
          all.forEach(each -> store.put(store.getKey(each), each));
          store.keySet().filter(key -> !keys.contains(key)).toList().forEach(store::remove);
          onList.accept(Long.toString(version));
        });
  }

  @Override
  public void changed(Change<T> change) {
    T object = change.object();
    scheduler.call(
        "late watch event",
        () -> {
          if (change.type() == Change.Type.DELETED || !selects(object)) {
            store.remove(store.getKey(object));
          } else {
            store.put(store.getKey(object), object);
          }
        });
  }

  /// How the cache differs from `stored`, the API server's objects of this kind.
  ///
  /// @return one description for each cache key that differs
  SortedMap<String, String> differences(List<T> stored) {
    return store instanceof TrimmedCache<T, ?> cache ? differences(cache, stored) : new TreeMap<>();
  }

  private <V> SortedMap<String, String> differences(TrimmedCache<T, V> cache, List<T> stored) {
    ViewMapper<T, V> mapper = cache.mapper();
    SortedMap<String, String> found = new TreeMap<>();
    cache.views().keySet().forEach(key -> found.put(key, "is cached, but does not exist"));
    for (T object : stored.stream().filter(this::selects).toList()) {
      String key = mapper.key(object);
      mapper
          .view(object)
          .ifPresent(
              actual -> {
                V cached = cache.view(key).orElse(null);
                if (cached == null) {
                  found.put(key, "exists, but is not cached");
                } else if (mapper.difference(cached, actual) != ViewMapper.Difference.NONE) {
                  found.put(key, "is cached as " + cached + ", but is " + actual);
                } else {
                  found.remove(key);
                }
              });
    }
    return found;
  }

  static boolean matches(Query<?> query, HasMetadata object) {
    ObjectMeta meta = object.getMetadata();
    return (query.namespace().isEmpty() || query.namespace().equals(meta.getNamespace()))
        && (query.excludedNamespace().isEmpty()
            || !query.excludedNamespace().equals(meta.getNamespace()))
        && query.labels().matches(NullDefaults.map(meta.getLabels()))
        && (query.fields().isEmpty()
            || query.fields().entrySet().stream()
                .allMatch(each -> each.getValue().equals(field(object, each.getKey()))));
  }

  private static String field(HasMetadata object, String path) {
    return switch (object) {
      case Pod pod when path.equals("spec.nodeName") ->
          NullDefaults.text(pod.getSpec().getNodeName());
      case Job job when path.equals("status.successful") ->
          job.getStatus() == null ? "0" : Objects.toString(job.getStatus().getSucceeded(), "0");
      default -> throw new IllegalStateException("field selector " + path + " is not simulated");
    };
  }
}
