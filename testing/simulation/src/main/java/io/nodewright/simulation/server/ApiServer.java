package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.nodewright.simulation.time.EventQueue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The simulated API server and its store. Every operation completes immediately; clients add
/// latency and faults.
///
/// Each stored change gets the next resourceVersion from a single counter. A write that changes
/// nothing gets none and causes no watch event. Names are unique within a kind. Stored objects are
/// never mutated.
public final class ApiServer {

  private final EventQueue queue;
  private final Map<Kind<?>, KindStore<?>> stores = new LinkedHashMap<>();
  private final List<Consumer<Change<?>>> observers = new ArrayList<>();
  private final EventLog events = new EventLog();
  private final DecodedObjectCache views = new DecodedObjectCache();
  private final WriteOperations writes;
  private long version = 1;
  private long idsIssued;

  public ApiServer(EventQueue queue, Admission admission) {
    this.queue = queue;
    for (Kind<?> kind : Kind.ALL) {
      stores.put(kind, new KindStore<>());
    }
    this.writes = new WriteOperations(this, queue, admission);
  }

  /// A client whose writes are attributed to `who` in [Change#who()].
  public ApiClient as(String who) {
    return new ApiClient(this, writes, who);
  }

  public DecodedObjectCache views() {
    return views;
  }

  public <T extends HasMetadata> Optional<T> get(Kind<T> kind, String name) {
    return Optional.ofNullable(storeOf(kind).byName.get(name));
  }

  /// All objects of a kind, sorted by name.
  public <T extends HasMetadata> List<T> list(Kind<T> kind) {
    return List.copyOf(storeOf(kind).byName.values());
  }

  /// The resource version of the last change.
  public long version() {
    return version;
  }

  /// Subscribes to all future changes of a kind. The listener is called during the write, so it
  /// must schedule any writes of its own on the event queue.
  public <T extends HasMetadata> Subscription subscribe(
      Kind<T> kind, Consumer<Change<T>> listener) {
    List<Consumer<Change<T>>> listeners = storeOf(kind).listeners;
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /// Observes all changes of every kind. Observers are called before subscribers.
  public void observe(Consumer<Change<?>> observer) {
    observers.add(observer);
  }

  public EventLog events() {
    return events;
  }

  long nextVersion() {
    return ++version;
  }

  String nextUid() {
    idsIssued++;
    return "%08x-0000-4000-8000-%012x".formatted(idsIssued, idsIssued);
  }

  /// A unique suffix for `generateName`.
  String nextSuffix() {
    idsIssued++;
    return Long.toString(idsIssued, Character.MAX_RADIX);
  }

  <T extends HasMetadata> void store(
      String who, Kind<T> kind, String name, @Nullable T before, @Nullable T after, long number) {
    KindStore<T> kindStore = storeOf(kind);
    if (after == null) {
      kindStore.byName.remove(name);
    } else {
      kindStore.byName.put(name, after);
    }
    Change<T> change = new Change<>(number, queue.now(), who, kind, name, before, after);
    observers.forEach(observer -> observer.accept(change));
    // Copied because a listener may subscribe or unsubscribe during the call.
    List.copyOf(kindStore.listeners).forEach(listener -> listener.accept(change));
  }

  @SuppressWarnings("unchecked") // store() adds only objects of the matching kind
  private <T extends HasMetadata> KindStore<T> storeOf(Kind<T> kind) {
    KindStore<?> kindStore = stores.get(kind);
    if (kindStore == null) {
      throw new IllegalStateException("no such kind: " + kind);
    }
    return (KindStore<T>) kindStore;
  }

  private static final class KindStore<T extends HasMetadata> {
    private final java.util.SortedMap<String, T> byName = new java.util.TreeMap<>();
    private final List<Consumer<Change<T>>> listeners = new ArrayList<>();
  }
}
