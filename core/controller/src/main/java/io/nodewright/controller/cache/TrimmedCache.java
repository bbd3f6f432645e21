package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.nodewright.api.seen.Origin;
import io.nodewright.api.seen.Tombstones;
import io.nodewright.api.seen.ViewChange;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.engine.names.ByName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An informer store that keeps a small view of each object instead of the object.
///
/// It provides read-your-writes: API responses are stored at once, and a watch event with a lower
/// resourceVersion never replaces them. The [ItemStore] methods show only what the watch delivered,
/// so the informer's own bookkeeping is unaffected by those responses.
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

  private final ViewMapper<T, V> mapper;
  private final Consumer<ViewChange<V>> index;
  private final Listener<V> listener;
  private final Queue<Runnable> notifications = new ConcurrentLinkedQueue<>();
  private final TreeMap<String, CacheEntry<V>> entries = new TreeMap<>();
  private final Tombstones tombstones = new Tombstones();

  /// The views in `entries`, kept sorted so that [#views()] can copy them in linear time.
  private final SortedMap<String, V> live = new TreeMap<>();

  private @Nullable SortedMap<String, V> views;

  public TrimmedCache(ViewMapper<T, V> mapper, Listener<V> listener) {
    this(mapper, _ -> {}, listener);
  }

  /// @param index updates a secondary index under the cache's lock, so it must not call other
  ///   components
  TrimmedCache(ViewMapper<T, V> mapper, Consumer<ViewChange<V>> index, Listener<V> listener) {
    this.mapper = mapper;
    this.index = index;
    this.listener = listener;
  }

  /// An immutable map of all views by key. The same instance is returned until something changes.
  public synchronized SortedMap<String, V> views() {
    SortedMap<String, V> current = views;
    if (current == null) {
      current = ByName.copyOf(live);
      views = current;
    }
    return current;
  }

  public synchronized Optional<V> view(String name) {
    CacheEntry<V> entry = entries.get(name);
    return entry == null ? Optional.empty() : Optional.ofNullable(entry.view());
  }

  /// The latest known resourceVersion of the object, which may be newer than the one in `view`,
  /// because changes such as heartbeats do not replace a view. Empty if `view` is no longer the
  /// cached view.
  public synchronized Optional<String> latestVersion(String name, V view) {
    CacheEntry<V> entry = entries.get(name);
    return entry != null && view.equals(entry.view())
        ? Optional.of(Long.toString(entry.version()))
        : Optional.empty();
  }

  /// Stores an API response, unless something newer is cached.
  public void putResponse(T object) {
    storeResponse(object);
    notifyListener();
  }

  private synchronized void storeResponse(T object) {
    accept(object, Origin.ANSWERED);
    CacheEntry<V> now = entries.get(mapper.key(object));
    if (now != null && now.missing() && now.uid().equals(object.getMetadata().getUid())) {
      entries.put(mapper.key(object), now.missing(false));
    }
  }

  /// Records that the object with this UID is deleted. Another object of the same name stays.
  public void markDeleted(String name, String uid) {
    storeNotFound(name, uid);
    notifyListener();
  }

  private synchronized void storeNotFound(String name, String uid) {
    CacheEntry<V> before = entries.get(name);
    if (before == null || !before.uid().equals(uid)) {
      return;
    }
    if (before.watched() && !before.missing()) {
      // Watch events in flight may still show the object, so keep its entry, marked as deleted.
      entries.put(name, before.gone());
    } else {
      removeEntry(name, before.gone());
    }
    report(name, before.view(), null, Origin.ANSWERED);
  }

  /// Reads an object from the API server and stores the result.
  ///
  /// @param uid the UID of the cached object, which is dropped if the read finds nothing
  public Optional<T> refresh(KubeApi api, Ref<T> ref, String uid) {
    Optional<T> live = api.get(ref);
    live.ifPresentOrElse(this::putResponse, () -> markDeleted(ref.name(), uid));
    return live;
  }

  /// Call when a list has completed at this resourceVersion. An object that is cached only from an
  /// earlier API response and is missing from the list is treated as having left the watch.
  public void listed(String version) {
    dropUnlisted(version);
    notifyListener();
  }

  private synchronized void dropUnlisted(String version) {
    long listed = number(version);
    List<Map.Entry<String, CacheEntry<V>>> lost =
        entries.entrySet().stream()
            .filter(each -> !each.getValue().watched() && each.getValue().version() <= listed)
            .map(each -> Map.entry(each.getKey(), each.getValue()))
            .toList();
    lost.forEach(each -> dropOrVerify(each.getKey(), each.getValue()));
  }

  private void removeEntry(String name, CacheEntry<V> last) {
    entries.remove(name);
    tombstones.add(name, last.uid(), last.version(), last.confirmedGone());
  }

  // The ItemStore methods below are called by the informer.

  @Override
  public String getKey(T object) {
    return mapper.key(object);
  }

  @Override
  public @Nullable T put(String key, T object) {
    T previous = storeWatched(key, object);
    notifyListener();
    return previous;
  }

  private synchronized @Nullable T storeWatched(String key, T object) {
    CacheEntry<V> before = entries.get(key);
    accept(object, Origin.WATCHED);
    CacheEntry<V> now = entries.get(key);
    ObjectMeta meta = object.getMetadata();
    if (now != null) {
      entries.put(key, now.watchedAs(meta.getUid(), meta.getResourceVersion()));
    }
    return before == null || !before.watched() ? null : skeleton(key, before);
  }

  @Override
  public @Nullable T remove(String key) {
    T previous = dropWatched(key);
    notifyListener();
    return previous;
  }

  private synchronized @Nullable T dropWatched(String key) {
    CacheEntry<V> before = entries.get(key);
    if (before == null || !before.watched()) {
      return null;
    }
    if (before.uid().equals(before.watchedUid())) {
      if (!dropOrVerify(key, before)) {
        return null;
      }
    } else {
      // The watch reported the deletion of an older object of this name. Keep the newer one.
      entries.put(key, before.watchedAs("", ""));
    }
    return skeleton(key, before);
  }

  /// Handles an object that the watch no longer shows. Either drops its entry and returns true, or
  /// keeps it, requests a live read and returns false.
  private boolean dropOrVerify(String key, CacheEntry<V> entry) {
    V view = entry.view();
    if (view == null || mapper.mayVanish(view)) {
      removeEntry(key, entry);
      report(key, view, null, Origin.WATCHED);
      return true;
    }
    if (!entry.missing()) {
      entries.put(key, entry.missing(true));
      notifications.add(() -> listener.missing(view));
    }
    return false;
  }

  @Override
  public synchronized Stream<String> keySet() {
    return entries.entrySet().stream()
        .filter(each -> each.getValue().watched())
        .map(Map.Entry::getKey)
        .toList()
        .stream();
  }

  @Override
  public synchronized Stream<T> values() {
    return entries.entrySet().stream()
        .filter(each -> each.getValue().watched())
        .map(each -> skeleton(each.getKey(), each.getValue()))
        .toList()
        .stream();
  }

  @Override
  public synchronized int size() {
    return (int) entries.values().stream().filter(CacheEntry::watched).count();
  }

  @Override
  public synchronized @Nullable T get(String key) {
    CacheEntry<V> entry = entries.get(key);
    return entry == null || !entry.watched() ? null : skeleton(key, entry);
  }

  /// Only views are stored, not whole objects.
  @Override
  public boolean isFullState() {
    return false;
  }

  private void accept(T object, Origin origin) {
    ObjectMeta meta = object.getMetadata();
    String key = mapper.key(object);
    long version = number(meta.getResourceVersion());
    CacheEntry<V> before = entries.get(key);
    if (before == null
        ? tombstones.supersede(key, meta.getUid(), version)
        : before.supersedes(meta.getUid(), version)) {
      return;
    }
    V old = before == null || !before.uid().equals(meta.getUid()) ? null : before.view();
    V now = mapper.view(object).orElse(null);
    ViewMapper.Difference difference =
        old == null || now == null ? ViewMapper.Difference.CONTENT : mapper.difference(old, now);
    V kept = difference == ViewMapper.Difference.NONE ? old : now;
    String watchedUid = before == null ? "" : before.watchedUid();
    String watchedVersion = before == null ? "" : before.watchedVersion();
    entries.put(
        key,
        new CacheEntry<>(meta.getUid(), version, watchedUid, watchedVersion, false, false, kept));
    V replaced = before == null ? null : before.view();
    if (difference == ViewMapper.Difference.CONTENT) {
      report(key, replaced, kept, origin);
    } else if (difference == ViewMapper.Difference.VERSION) {
      storeView(key, kept);
    }
  }

  private void storeView(String name, @Nullable V view) {
    views = null;
    if (view == null) {
      live.remove(name);
    } else {
      live.put(name, view);
    }
  }

  private void report(String name, @Nullable V before, @Nullable V now, Origin origin) {
    storeView(name, now);
    if (before != null && now != null) {
      changed(new ViewChange.Changed<>(before, now), origin);
    } else if (now != null) {
      changed(new ViewChange.Appeared<>(now), origin);
    } else if (before != null) {
      changed(new ViewChange.Gone<>(before), origin);
    }
  }

  private void changed(ViewChange<V> change, Origin origin) {
    index.accept(change);
    notifications.add(() -> listener.changed(change, origin));
  }

  private void notifyListener() {
    for (Runnable next = notifications.poll(); next != null; next = notifications.poll()) {
      next.run();
    }
  }

  private T skeleton(String name, CacheEntry<V> entry) {
    T object = mapper.empty();
    ObjectMeta meta = new ObjectMeta();
    meta.setName(name);
    meta.setUid(entry.watchedUid());
    meta.setResourceVersion(entry.watchedVersion());
    object.setMetadata(meta);
    return object;
  }

  private static long number(@Nullable String version) {
    try {
      return version == null ? 0 : Long.parseLong(version);
    } catch (NumberFormatException e) {
      throw new IllegalStateException("non-numeric resourceVersion: " + version, e);
    }
  }
}
