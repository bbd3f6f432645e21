package io.nodewright.simulation.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.controller.port.Query;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.WatchStream;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
