package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Corrects the caches after a lost watch event. It reads each [UnconfirmedEntry] from the API
/// server once a minute, and so sends no request while the watches work.
public final class CacheVerifier {
  private static final Logger LOG = LoggerFactory.getLogger(CacheVerifier.class);

  private static final Duration MAX_UNCONFIRMED = Duration.ofMinutes(1);
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /// Watches also lag when the API server is overloaded, and then thousands of entries are due.
  private static final int MAX_READS_PER_INTERVAL = 50;

  /// The time that the watch gets to deliver a change which a read happened to find first.
  private static final Duration WATCH_GRACE = Duration.ofSeconds(5);

  private final KubeApi api;
  private final Scheduler scheduler;
  private final String namespace;
  private final LiveReadQueue liveReads;
  private final BooleanSupplier active;
  private final List<VerifiedCache<?, ?>> caches = new ArrayList<>();
  private final SortedMap<String, Long> corrections = new ConcurrentSkipListMap<>();

  /// When each entry was first found unconfirmed, or last read, on the monotonic clock.
  private Map<Suspect, Long> since = Map.of();

  private record Suspect(VerifiedCache<?, ?> cache, UnconfirmedEntry entry) {}

  /// @param active whether this replica is the leader; a standby sends no request
  public CacheVerifier(
      KubeApi api,
      Scheduler scheduler,
      String namespace,
      LiveReadQueue liveReads,
      BooleanSupplier active) {
    this.api = api;
    this.scheduler = scheduler;
    this.namespace = namespace;
    this.liveReads = liveReads;
    this.active = active;
  }

  /// Adds a cache. Call it before [#start].
  <T extends HasMetadata, V> void add(Class<T> type, TrimmedCache<T, V> cache) {
    add(type, cache, (entry, _) -> cache.refresh(api, ref(type, entry.name()), entry.uid()));
  }

  /// @param refresh reads an object from the API server into the cache
  <T extends HasMetadata, V> void add(
      Class<T> type, TrimmedCache<T, V> cache, BiConsumer<UnconfirmedEntry, V> refresh) {
    caches.add(new VerifiedCache<>(type, cache, refresh));
    corrections.put(type.getSimpleName(), 0L);
  }

  public void start() {
    scheduler.after(INTERVAL, this::sweep);
  }

  /// How many entries have been corrected, by kind.
  public SortedMap<String, Long> corrections() {
    return new TreeMap<>(corrections);
  }

  private void sweep() {
    try {
      long now = scheduler.nanoTime();
      since = suspects(now);
      List<Suspect> due =
          since.entrySet().stream()
              .filter(each -> now - each.getValue() >= MAX_UNCONFIRMED.toNanos())
              .sorted(Comparator.comparingLong(each -> each.getValue() - now))
              .limit(MAX_READS_PER_INTERVAL)
              .map(Map.Entry::getKey)
              .toList();
      for (Suspect suspect : due) {
        since.put(suspect, now);
        suspect.cache().verify(suspect.entry());
      }
    } catch (KubernetesClientException e) {
      LOG.atDebug().addKeyValue("error", e.getMessage()).log("failed to verify a cache entry");
    } finally {
      start();
    }
  }

  private Map<Suspect, Long> suspects(long now) {
    Map<Suspect, Long> found = new LinkedHashMap<>();
    if (active.getAsBoolean()) {
      for (VerifiedCache<?, ?> each : caches) {
        for (UnconfirmedEntry entry : each.cache.unconfirmed()) {
          Suspect suspect = new Suspect(each, entry);
          found.put(suspect, since.getOrDefault(suspect, now));
        }
      }
    }
    return found;
  }

  private <T extends HasMetadata> Ref<T> ref(Class<T> type, String name) {
    return new Ref<>(type, Namespaced.class.isAssignableFrom(type) ? namespace : "", name, "");
  }

  private final class VerifiedCache<T extends HasMetadata, V> {
    private final Class<T> type;
    private final TrimmedCache<T, V> cache;
    private final BiConsumer<UnconfirmedEntry, V> refresh;

    VerifiedCache(
        Class<T> type, TrimmedCache<T, V> cache, BiConsumer<UnconfirmedEntry, V> refresh) {
      this.type = type;
      this.cache = cache;
      this.refresh = refresh;
    }

    void verify(UnconfirmedEntry entry) {
      Optional<V> live = api.get(ref(type, entry.name())).flatMap(cache.mapper()::view);
      if (cache.view(entry.name()).filter(cached -> differs(cached, live)).isPresent()) {
        scheduler.after(WATCH_GRACE, () -> liveReads.submit(() -> correct(entry)));
      }
    }

    private void correct(UnconfirmedEntry entry) {
      V before = cache.view(entry.name()).orElse(null);
      if (before == null || !cache.unconfirmed().contains(entry)) {
        return;
      }
      refresh.accept(entry, before);
      if (differs(before, cache.view(entry.name()))) {
        corrections.merge(type.getSimpleName(), 1L, Long::sum);
        LOG.atWarn()
            .addKeyValue("kind", type.getSimpleName())
            .addKeyValue("object", entry.name())
            .log("corrected a stale cache entry; its watch is lagging or has lost an event");
      }
    }

    private boolean differs(V cached, Optional<V> other) {
      return other
          .map(view -> cache.mapper().difference(cached, view) != ViewMapper.Difference.NONE)
          .orElse(true);
    }
  }
}
