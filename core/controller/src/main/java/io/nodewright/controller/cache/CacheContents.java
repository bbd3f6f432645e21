package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.internal.Tombstones;
import io.nodewright.api.seen.Origin;
import io.nodewright.api.seen.ViewChange;
import io.nodewright.engine.names.ByName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Merges watch events, lists and API responses, which arrive in any order, into one entry for each
/// key. Not thread-safe.
final class CacheContents<T extends HasMetadata, V> {

  private final ViewMapper<T, V> mapper;
  private final TrimmedCache.Listener<V> listener;
  private final SortedMap<String, CacheEntry<V>> entries = new TreeMap<>();
  private final SortedMap<String, UnconfirmedEntry> unconfirmed = new TreeMap<>();
  private final Tombstones tombstones = new Tombstones();
  private final List<PendingRequest> requests = new ArrayList<>();

  /// The views in `entries`, kept sorted so that [#views()] can copy them in linear time.
  private final SortedMap<String, V> live = new TreeMap<>();

  private @Nullable SortedMap<String, V> views;

  CacheContents(ViewMapper<T, V> mapper, TrimmedCache.Listener<V> listener) {
    this.mapper = mapper;
    this.listener = listener;
  }

  SortedMap<String, V> views() {
    SortedMap<String, V> current = views;
    if (current == null) {
      current = ByName.copyOf(live);
      views = current;
    }
    return current;
  }

  SortedMap<String, CacheEntry<V>> entries() {
    return Collections.unmodifiableSortedMap(entries);
  }

  List<UnconfirmedEntry> unconfirmed() {
    return List.copyOf(unconfirmed.values());
  }

  PendingRequest requestSent() {
    PendingRequest request = new PendingRequest();
    requests.add(request);
    return request;
  }

  void requestEnded(PendingRequest request) {
    requests.remove(request);
  }

  /// Stores an object from a response. If the watch has overtaken the response, the result is the
  /// same as if the response had arrived first.
  void response(PendingRequest request, T object, Origin origin) {
    String key = mapper.key(object);
    ObjectMeta meta = object.getMetadata();
    accept(object, origin);
    CacheEntry<V> entry = entries.get(key);
    if (entry == null || !entry.uid().equals(meta.getUid())) {
      return;
    }
    CacheEntry<V> found = entry.missing(false);
    if (!entry.inWatch() && request.overtaken(meta.getUid(), number(meta.getResourceVersion()))) {
      dropOrVerify(key, found);
    } else {
      set(key, found);
    }
  }

  void notFound(String key, String uid, Origin origin) {
    requests.forEach(request -> request.gone(uid));
    CacheEntry<V> before = entries.get(key);
    if (before == null || !before.uid().equals(uid)) {
      return;
    }
    if (before.inWatch()) {
      // Watch events in flight may still show the object, so keep its entry, marked as deleted.
      set(key, before.gone());
    } else {
      remove(key, before.gone());
    }
    report(key, before.view(), null, origin);
  }

  /// Stores an object from a watch event or a list.
  void watched(T object) {
    String key = mapper.key(object);
    ObjectMeta meta = object.getMetadata();
    accept(object, Origin.WATCHED);
    CacheEntry<V> now = entries.get(key);
    if (now != null) {
      set(key, now.watchedAs(meta.getUid(), number(meta.getResourceVersion())));
    }
  }

  /// Handles a deletion event, or a list that omits the key.
  ///
  /// @return whether the informer should forget the key
  boolean leftWatch(String key) {
    CacheEntry<V> before = entries.get(key);
    if (before == null || !before.watched()) {
      return false;
    }
    requests.forEach(request -> request.gone(before.watchedUid()));
    if (before.uid().equals(before.watchedUid())) {
      return dropOrVerify(key, before.leftWatch());
    }
    // The watch reported the deletion of an older object of this name. Keep the newer one.
    set(key, before.watchedAs("", 0));
    return true;
  }

  /// Handles the end of a list, whose objects have been passed to [#watched].
  void listed(String version) {
    long listed = number(version);
    requests.forEach(request -> request.listed(listed));
    entries.entrySet().stream()
        .filter(each -> !each.getValue().inWatch() && each.getValue().version() <= listed)
        .map(each -> Map.entry(each.getKey(), each.getValue()))
        .toList()
        .forEach(each -> dropOrVerify(each.getKey(), each.getValue()));
  }

  /// Handles an object that the watch does not show. Either drops its entry and returns true, or
  /// keeps it, requests a live read and returns false.
  private boolean dropOrVerify(String key, CacheEntry<V> entry) {
    V view = entry.view();
    if (view == null || mapper.mayVanish(view)) {
      remove(key, entry);
      report(key, view, null, Origin.WATCHED);
      return true;
    }
    set(key, entry.missing(true));
    if (!entry.missing()) {
      listener.missing(view);
    }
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
    long watchedVersion = before == null ? 0 : before.watchedVersion();
    set(
        key,
        new CacheEntry<>(meta.getUid(), version, watchedUid, watchedVersion, false, false, kept));
    if (difference == ViewMapper.Difference.CONTENT) {
      report(key, before == null ? null : before.view(), kept, origin);
    } else if (difference == ViewMapper.Difference.VERSION) {
      storeView(key, kept);
    }
  }

  private void set(String key, CacheEntry<V> entry) {
    entries.put(key, entry);
    V view = entry.view();
    if (view != null && !entry.missing() && (!entry.confirmed() || mapper.aboutToGo(view))) {
      unconfirmed.put(key, new UnconfirmedEntry(key, entry.uid(), entry.watchedVersion()));
    } else {
      unconfirmed.remove(key);
    }
  }

  private void remove(String key, CacheEntry<V> last) {
    entries.remove(key);
    unconfirmed.remove(key);
    tombstones.add(key, last.uid(), last.version(), last.confirmedGone());
  }

  private void storeView(String key, @Nullable V view) {
    views = null;
    if (view == null) {
      live.remove(key);
    } else {
      live.put(key, view);
    }
  }

  private void report(String key, @Nullable V before, @Nullable V now, Origin origin) {
    storeView(key, now);
    if (before != null && now != null) {
      listener.changed(new ViewChange.Changed<>(before, now), origin);
    } else if (now != null) {
      listener.changed(new ViewChange.Appeared<>(now), origin);
    } else if (before != null) {
      listener.changed(new ViewChange.Gone<>(before), origin);
    }
  }

  private static long number(@Nullable String version) {
    try {
      return version == null ? 0 : Long.parseLong(version);
    } catch (NumberFormatException e) {
      throw new IllegalStateException("non-numeric resourceVersion: " + version, e);
    }
  }
}
