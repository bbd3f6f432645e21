package io.nodewright.cli.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// Serves list calls from a cache that watches keep current. A path's first list starts its watch.
public final class WatchCache implements AutoCloseable {

  private static final Duration KEEP_UNUSED = Duration.ofSeconds(20);

  private final ApiClient api;
  private final Map<String, Entry> watches = new ConcurrentHashMap<>();
  private final AtomicLong revision = new AtomicLong();

  private record Entry(ListWatch<?> watch, Instant used) {}

  public WatchCache(ApiClient api) {
    this.api = api;
  }

  /// A counter that increases whenever a watched object changes, or a watch fails or recovers.
  public long revision() {
    return revision.get();
  }

  /// Returns a lister that tracks the errors of its own list calls.
  public CachedLister read() {
    return new CachedLister();
  }

  /// A lister that returns the last known items instead of failing, and records the errors.
  public final class CachedLister implements Lister, AutoCloseable {
    private final Instant started = Instant.now();
    private final Map<String, ApiFailure> failures = new ConcurrentSkipListMap<>();
    private final Map<String, ApiFailure> denied = new ConcurrentSkipListMap<>();
    private volatile boolean complete = true;

    private CachedLister() {}

    @Override
    public <T, V> List<V> listIfAllowed(String path, Class<T> kind, Function<T, Optional<V>> view) {
      ListWatch<V> watch = watch(path, kind, view);
      List<V> items = watch.items();
      watch.failure().filter(ApiFailure::forbidden).ifPresent(each -> denied.put(path, each));
      return denied.containsKey(path) ? items : list(path, kind, view);
    }

    @SuppressWarnings("unchecked") // Lister requires the same view for the same path
    private <T, V> ListWatch<V> watch(String path, Class<T> kind, Function<T, Optional<V>> view) {
      Entry entry =
          watches.compute(
              path,
              (_, old) ->
                  new Entry(old == null ? start(path, kind, view) : old.watch(), Instant.now()));
      return (ListWatch<V>) Objects.requireNonNull(entry).watch();
    }

    @Override
    public <T, V> List<V> list(String path, Class<T> kind, Function<T, Optional<V>> view) {
      ListWatch<V> watch = watch(path, kind, view);
      List<V> items = watch.items();
      watch.failure().ifPresent(failure -> failures.put(path, failure));
      if (!watch.listed()) {
        complete = false;
      }
      return items;
    }

    @Override
    public boolean watches() {
      return true;
    }

    /// Why some results are stale or missing.
    public List<ApiFailure> failures() {
      return List.copyOf(failures.values());
    }

    /// Why each resource, such as `jobs`, is stale or missing. Includes the optional ones.
    public Map<String, ApiFailure> failuresByResource() {
      Map<String, ApiFailure> all = new TreeMap<>();
      for (Map<String, ApiFailure> byPath : List.of(denied, failures)) {
        byPath.forEach((path, failure) -> all.put(path.replaceAll("^[^?]*/|\\?.*", ""), failure));
      }
      return all;
    }

    /// Whether every path requested through this lister has had at least one successful list.
    public boolean complete() {
      return complete;
    }

    /// Stops the watches that have not been used recently.
    @Override
    public void close() {
      watches.forEach(
          (path, entry) -> {
            if (entry.used().isBefore(started.minus(KEEP_UNUSED)) && watches.remove(path, entry)) {
              entry.watch().close();
            }
          });
    }
  }

  private <T, V> ListWatch<V> start(String path, Class<T> kind, Function<T, Optional<V>> view) {
    return new ListWatch<>(
        api, path, item -> view.apply(api.convert(item, kind)), revision::incrementAndGet);
  }

  @Override
  public void close() {
    watches.values().forEach(entry -> entry.watch().close());
  }
}
