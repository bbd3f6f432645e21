package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.nodewright.api.seen.Origin;
import io.nodewright.api.seen.ViewChange;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An informer store that keeps a small view of each object instead of the object.
///
/// It provides read-your-writes: API responses are stored at once, and a watch event with a lower
/// resourceVersion never replaces them. The cache must know when a request is sent, to recognize a
/// response that the watch has overtaken. The [ItemStore] methods show only what the watch
/// delivered, so the informer's own bookkeeping is unaffected by responses.
///
/// @param <T> the Kubernetes resource type
/// @param <V> the cached view
public final class TrimmedCache<T extends HasMetadata, V> implements ItemStore<T> {

  /// Called after each change, with the cache unlocked. Calls may overlap or arrive out of order.
  public interface Listener<V> {
    /// A view was added, modified or removed.
    void changed(ViewChange<V> change, Origin origin);

    /// An object left the watch but may still exist. Its view stays until a live read confirms the
    /// deletion.
    default void missing(V view) {}
  }

  /// Takes the responses to requests that are sent while it is open.
  public final class Responses implements AutoCloseable {
    private final PendingRequest request;
    private final Origin origin;

    private Responses(PendingRequest request, Origin origin) {
      this.request = request;
      this.origin = origin;
    }

    /// Stores an object, unless something newer is known.
    public void store(T object) {
      update(() -> contents.response(request, object, origin));
    }

    @Override
    public void close() {
      update(() -> contents.requestEnded(request));
    }
  }

  private final ViewMapper<T, V> mapper;
  private final CacheContents<T, V> contents;
  private final Queue<Runnable> notifications = new ConcurrentLinkedQueue<>();

  public TrimmedCache(ViewMapper<T, V> mapper, Listener<V> listener) {
    this(mapper, _ -> {}, listener);
  }

  /// @param index updates a secondary index under the cache's lock, so it must not call other
  ///   components
  TrimmedCache(ViewMapper<T, V> mapper, Consumer<ViewChange<V>> index, Listener<V> listener) {
    this.mapper = mapper;
    this.contents =
        new CacheContents<>(
            mapper,
            new Listener<>() {
              @Override
              public void changed(ViewChange<V> change, Origin origin) {
                index.accept(change);
                notifications.add(() -> listener.changed(change, origin));
              }

              @Override
              public void missing(V view) {
                notifications.add(() -> listener.missing(view));
              }
            });
  }

  public ViewMapper<T, V> mapper() {
    return mapper;
  }

  /// An immutable map of all views by key. The same instance is returned until something changes.
  public synchronized SortedMap<String, V> views() {
    return contents.views();
  }

  public synchronized Optional<V> view(String name) {
    CacheEntry<V> entry = contents.entries().get(name);
    return entry == null ? Optional.empty() : Optional.ofNullable(entry.view());
  }

  /// The latest known resourceVersion of the object, which may be newer than the one in `view`,
  /// because changes such as heartbeats do not replace a view. Empty if `view` is no longer the
  /// cached view.
  public synchronized Optional<String> latestVersion(String name, V view) {
    CacheEntry<V> entry = contents.entries().get(name);
    return entry != null && view.equals(entry.view())
        ? Optional.of(Long.toString(entry.version()))
        : Optional.empty();
  }

  synchronized List<UnconfirmedEntry> unconfirmed() {
    return contents.unconfirmed();
  }

  /// Sends a write and stores its response. The caller enqueues a reconcile if one is needed.
  public T write(Supplier<T> request) {
    try (Responses responses = expectResponses()) {
      T response = request.get();
      responses.store(response);
      return response;
    }
  }

  /// For requests that [#write] cannot express. Call it before sending the first.
  public Responses expectResponses() {
    return expect(Origin.ANSWERED);
  }

  /// Reads an object from the API server, and stores it if it exists. A change counts as watched,
  /// because the watch event that follows will change nothing.
  public Optional<T> read(KubeApi api, Ref<T> ref) {
    try (Responses responses = expect(Origin.WATCHED)) {
      Optional<T> live = api.get(ref);
      live.ifPresent(responses::store);
      return live;
    }
  }

  /// Like [#read], but also drops the cached object with this UID if the read finds nothing.
  public Optional<T> refresh(KubeApi api, Ref<T> ref, String uid) {
    Optional<T> live = read(api, ref);
    if (live.isEmpty()) {
      update(() -> contents.notFound(ref.name(), uid, Origin.WATCHED));
    }
    return live;
  }

  /// Records that the object with this UID is deleted. Another object of the same name stays.
  public void markDeleted(String name, String uid) {
    update(() -> contents.notFound(name, uid, Origin.ANSWERED));
  }

  /// Call when a list has completed at this resourceVersion. An object that is cached only from an
  /// earlier API response and is missing from the list is treated as having left the watch.
  public void listed(String version) {
    update(() -> contents.listed(version));
  }

  private synchronized Responses expect(Origin origin) {
    return new Responses(contents.requestSent(), origin);
  }

  private void update(Runnable change) {
    synchronized (this) {
      change.run();
    }
    notifyListener();
  }

  private void notifyListener() {
    for (Runnable next = notifications.poll(); next != null; next = notifications.poll()) {
      next.run();
    }
  }

  // The ItemStore methods below are called by the informer.

  @Override
  public String getKey(T object) {
    return mapper.key(object);
  }

  @Override
  public @Nullable T put(String key, T object) {
    T previous = get(key);
    update(() -> contents.watched(object));
    return previous;
  }

  @Override
  public @Nullable T remove(String key) {
    T previous = dropWatched(key);
    notifyListener();
    return previous;
  }

  private synchronized @Nullable T dropWatched(String key) {
    T previous = get(key);
    return contents.leftWatch(key) ? previous : null;
  }

  @Override
  public Stream<String> keySet() {
    return watchedEntries().stream().map(Map.Entry::getKey);
  }

  @Override
  public Stream<T> values() {
    return watchedEntries().stream().map(each -> skeleton(each.getKey(), each.getValue()));
  }

  @Override
  public synchronized int size() {
    return (int) contents.entries().values().stream().filter(CacheEntry::watched).count();
  }

  @Override
  public synchronized @Nullable T get(String key) {
    CacheEntry<V> entry = contents.entries().get(key);
    return entry == null || !entry.watched() ? null : skeleton(key, entry);
  }

  /// Only views are stored, not whole objects.
  @Override
  public boolean isFullState() {
    return false;
  }

  private synchronized List<Map.Entry<String, CacheEntry<V>>> watchedEntries() {
    return contents.entries().entrySet().stream()
        .filter(each -> each.getValue().watched())
        .map(each -> Map.entry(each.getKey(), each.getValue()))
        .toList();
  }

  private T skeleton(String name, CacheEntry<V> entry) {
    T object = mapper.empty();
    ObjectMeta meta = new ObjectMeta();
    meta.setName(name);
    meta.setUid(entry.watchedUid());
    meta.setResourceVersion(Long.toString(entry.watchedVersion()));
    object.setMetadata(meta);
    return object;
  }
}
