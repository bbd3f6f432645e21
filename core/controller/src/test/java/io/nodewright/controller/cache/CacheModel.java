package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.nodewright.api.seen.Origin;
import io.nodewright.api.seen.ViewChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// A map as the API server, with one cache, its watch, and requests in flight. Every step is drawn
/// at random, so responses, events and lists arrive in any order that a real cluster allows.
final class CacheModel<T extends HasMetadata, V> implements TrimmedCache.Listener<V> {
  private static final List<String> NAMES = List.of("a", "b");

  /// A stored object, without the fields of its kind.
  record Stored(String name, String uid, long version, boolean finished) {}

  private final Random random;
  private final Function<Stored, T> objects;
  private final ViewMapper<T, V> mapper;
  private final TrimmedCache<T, V> cache;
  private final SortedMap<String, Stored> server = new TreeMap<>();
  private final SortedMap<String, Stored> everStored = new TreeMap<>();
  private final Deque<Runnable> watch = new ArrayDeque<>();
  private final List<Runnable> inFlight = new ArrayList<>();
  private final List<String> history = new ArrayList<>();
  private long version;
  private boolean listWasWrong;

  CacheModel(long seed, ViewMapper<T, V> mapper, Function<Stored, T> objects) {
    this.random = new Random(seed);
    this.objects = objects;
    this.mapper = mapper;
    this.cache = new TrimmedCache<>(mapper, this);
  }

  /// Takes random steps, then lets everything in flight arrive.
  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      String name = NAMES.get(random.nextInt(NAMES.size()));
      switch (random.nextInt(12)) {
        case 0 -> write(name);
        case 1 -> delete(name);
        case 2, 3 -> request(name, () -> write(name), "write");
        case 4 -> request(name, () -> {}, "read");
        case 5 -> {
          if (random.nextInt(3) == 0) {
            relist();
          }
        }
        default -> deliver(random::nextBoolean);
      }
    }
    while (!watch.isEmpty() || !inFlight.isEmpty()) {
      deliver(random::nextBoolean);
    }
  }

  /// The cached views, and the views of what the server has.
  record Result<V>(SortedMap<String, V> cached, SortedMap<String, V> stored) {}

  Result<V> result() {
    SortedMap<String, V> stored = new TreeMap<>();
    server.forEach((name, object) -> stored.put(name, viewOf(object)));
    return new Result<>(cache.views(), stored);
  }

  List<UnconfirmedEntry> unconfirmed() {
    return cache.unconfirmed();
  }

  String history() {
    return String.join("\n", history);
  }

  @Override
  public void changed(ViewChange<V> change, Origin origin) {}

  @Override
  public void missing(V view) {
    Stored lost =
        everStored.values().stream()
            .filter(each -> mapper.difference(viewOf(each), view) == ViewMapper.Difference.NONE)
            .findFirst()
            .orElseThrow();
    inFlight.add(() -> request(lost.name(), () -> {}, "verify", lost.uid()));
  }

  private V viewOf(Stored object) {
    return mapper.view(objects.apply(object)).orElseThrow();
  }

  private void deliver(BooleanSupplier preferWatch) {
    if (!watch.isEmpty() && (inFlight.isEmpty() || preferWatch.getAsBoolean())) {
      watch.remove().run();
    } else if (!inFlight.isEmpty()) {
      inFlight.remove(random.nextInt(inFlight.size())).run();
    }
  }

  private void write(String name) {
    version++;
    Stored before = server.get(name);
    Stored now =
        new Stored(
            name, before == null ? "uid-" + version : before.uid(), version, random.nextBoolean());
    server.put(name, now);
    everStored.put(Long.toString(version), now);
    history.add("server stores " + now);
    watch.add(() -> watched(now));
  }

  private void delete(String name) {
    if (server.remove(name) != null) {
      version++;
      history.add("server deletes " + name);
      watch.add(() -> unwatched(name));
    }
  }

  /// Drops the events in flight, as a disconnect does. Sometimes a wrongly empty list comes first.
  private void relist() {
    watch.clear();
    if (random.nextInt(4) == 0) {
      listWasWrong = true;
      list(List.of());
    }
    list(List.copyOf(server.values()));
  }

  private void list(List<Stored> all) {
    long at = version;
    all.forEach(each -> watch.add(() -> watched(each)));
    watch.add(
        () ->
            cache
                .keySet()
                .filter(key -> all.stream().noneMatch(each -> each.name().equals(key)))
                .forEach(this::unwatched));
    watch.add(
        () -> {
          history.add("list ends at " + at);
          cache.listed(Long.toString(at));
        });
  }

  private void watched(Stored object) {
    history.add("watch shows " + object);
    cache.put(object.name(), objects.apply(object));
  }

  private void unwatched(String name) {
    history.add("watch removes " + name);
    cache.remove(name);
  }

  private void request(String name, Runnable effect, String verb) {
    request(name, effect, verb, Optional.ofNullable(server.get(name)).map(Stored::uid).orElse(""));
  }

  /// @param uid the object that is known to be deleted if the response is 404
  private void request(String name, Runnable effect, String verb, String uid) {
    TrimmedCache<T, V>.Responses responses = cache.expectResponses();
    String request = "%s %s #%d".formatted(verb, name, history.size());
    history.add(request + " is sent");
    inFlight.add(
        () -> {
          effect.run();
          Optional<Stored> response = Optional.ofNullable(server.get(name));
          inFlight.add(
              () -> {
                history.add(request + " returns " + response);
                response.ifPresentOrElse(
                    found -> responses.store(objects.apply(found)),
                    () -> cache.markDeleted(name, uid));
                responses.close();
                response.ifPresent(this::checkReadYourWrites);
              });
        });
  }

  private void checkReadYourWrites(Stored response) {
    Stored current = server.get(response.name());
    if (listWasWrong || current == null || !current.uid().equals(response.uid())) {
      return;
    }
    long cached =
        cache
            .view(response.name())
            .flatMap(view -> cache.latestVersion(response.name(), view))
            .map(Long::parseLong)
            .orElse(0L);
    if (cached < response.version()) {
      throw new AssertionError("the cache is older than a response:\n" + history());
    }
  }
}
