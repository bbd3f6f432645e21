package io.nodewright.cli.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Lists one collection, then watches it. Caches each object as converted by the `view` function.
final class ListWatch<V> implements AutoCloseable {

  private static final JsonMapper JSON = new JsonMapper();

  /// The watch timeout sent to the server. If the server is silent longer, the connection is dead.
  private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(30);

  private static final int MAX_BACKOFF_SECONDS = 8;

  private final ApiClient api;
  private final String path;
  private final Function<JsonNode, Optional<V>> view;
  private final Runnable changed;
  private final CompletableFuture<Boolean> firstList = new CompletableFuture<>();
  private final Thread thread = Thread.ofVirtual().name("watch").unstarted(this::run);
  private volatile Map<String, V> items = Map.of();
  private volatile @Nullable ApiFailure failure;
  private volatile boolean listed;
  private String resourceVersion = "";
  private int backoffSeconds = 1;

  ListWatch(ApiClient api, String path, Function<JsonNode, Optional<V>> view, Runnable changed) {
    this.api = api;
    this.path = path;
    this.view = view;
    this.changed = changed;
    thread.start();
  }

  /// The last known items. Blocks until the first list has succeeded or failed.
  List<V> items() {
    firstList.join();
    return List.copyOf(items.values());
  }

  boolean listed() {
    return listed;
  }

  Optional<ApiFailure> failure() {
    return Optional.ofNullable(failure);
  }

  private void run() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        if (resourceVersion.isEmpty()) {
          list();
        }
        watch();
      } catch (ApiFailure e) {
        failed(e);
      } catch (StreamReadException _) {
        failed(ApiFailure.noResponse("the connection to the API server was interrupted"));
      } catch (RuntimeException e) {
        // Omit the parser's message: it may quote the object, including env and config values.
        failed(
            ApiFailure.noResponse(
                "cannot decode %s: %s".formatted(path, e.getClass().getSimpleName())));
        resourceVersion = "";
      } finally {
        firstList.complete(listed);
      }
      try {
        Thread.sleep(Duration.ofSeconds(backoffSeconds));
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  private void list() {
    Map<String, V> fresh = new ConcurrentSkipListMap<>();
    JsonNode page;
    String next = "";
    do {
      page = api.json(ApiClient.page(path, next));
      page.path("items").forEach(item -> store(fresh, item));
      next = page.at("/metadata/continue").stringValue("");
    } while (!next.isEmpty());
    resourceVersion = page.at("/metadata/resourceVersion").stringValue("");
    replace(fresh);
  }

  private void replace(Map<String, V> fresh) {
    items = fresh;
    listed = true;
    changed.run();
    firstList.complete(true);
  }

  private void watch() {
    String query =
        "watch=true&allowWatchBookmarks=true&timeoutSeconds=%s&resourceVersion=%s"
            .formatted(WATCH_TIMEOUT.toSeconds(), ApiClient.encoded(resourceVersion));
    api.watch(
        path + (path.contains("?") ? "&" : "?") + query,
        WATCH_TIMEOUT.plusSeconds(10),
        this::connected,
        line -> apply(JSON.readTree(line)));
    backoffSeconds = 1;
  }

  private void connected() {
    if (failure != null) {
      failure = null;
      changed.run();
    }
  }

  private void apply(JsonNode event) {
    JsonNode object = event.path("object");
    switch (event.path("type").stringValue("")) {
      case "ERROR" -> {
        resourceVersion = "";
        throw new ApiFailure(
            object.path("code").asInt(0), object.path("message").stringValue("the watch failed"));
      }
      case "ADDED", "MODIFIED" -> {
        store(items, object);
        changed.run();
      }
      case "DELETED" -> {
        items.remove(key(object));
        changed.run();
      }
      default -> {}
    }
    resourceVersion = object.at("/metadata/resourceVersion").stringValue(resourceVersion);
  }

  private void failed(ApiFailure e) {
    backoffSeconds = Math.min(MAX_BACKOFF_SECONDS, backoffSeconds * 2);
    if (e.expired()) {
      resourceVersion = "";
    } else if (e.notFound()) {
      // The CRD is not installed, so the collection is empty.
      resourceVersion = "";
      failure = null;
      replace(Map.of());
    } else {
      failure = e;
      changed.run();
    }
  }

  private void store(Map<String, V> into, JsonNode object) {
    String key = key(object);
    view.apply(object).ifPresentOrElse(each -> into.put(key, each), () -> into.remove(key));
  }

  private static String key(JsonNode object) {
    return object.at("/metadata/namespace").stringValue("")
        + "/"
        + object.at("/metadata/name").stringValue("");
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
