package io.nodewright.cli.cluster;

import io.nodewright.api.internal.edit.NodeSummary;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Watches nodes, starting from the result of a list.
public final class NodeWatch {

  private static final JsonMapper JSON = new JsonMapper();
  private static final String PATH =
      "/api/v1/nodes?watch=true&allowWatchBookmarks=true&timeoutSeconds=30";

  /// Longer than the watch's timeout. A rebooted server does not close its connections.
  private static final Duration MAX_SILENCE = Duration.ofSeconds(40);

  private static final Duration RECONNECT_DELAY = Duration.ofMillis(200);

  private final ApiClient api;
  private final String selector;
  private final Outage outage;
  private SortedMap<String, NodeSummary> nodes;
  private String version;
  private boolean stale;
  private boolean watched;

  public NodeWatch(ApiClient api, NodeClient.ListResult from, Outage outage) {
    this.outage = outage;
    this.api = api;
    this.selector = from.selector();
    this.nodes = new TreeMap<>(from.byName());
    this.version = from.version();
  }

  /// Passes all nodes to the listener whenever one is added or deleted, or its labels, NodeWright
  /// annotations or cordon change. Runs until the thread is interrupted.
  public void follow(Consumer<Collection<NodeSummary>> listener) {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        watch(listener);
      } catch (ApiFailure e) {
        if (e.forbidden() && !watched) {
          throw e; // the user may list nodes, but not watch them
        }
        stale = true;
        if (!e.expired()) {
          outage.failed(e);
        }
      }
      LockSupport.parkNanos(outage.delay(RECONNECT_DELAY).toNanos());
    }
  }

  private void watch(Consumer<Collection<NodeSummary>> listener) {
    if (stale) {
      NodeClient.ListResult again = new NodeClient(api).list(selector);
      nodes = new TreeMap<>(again.byName());
      version = again.version();
      stale = false;
      listener.accept(nodes.values());
    }
    String filter = selector.isEmpty() ? "" : "&labelSelector=" + ApiClient.encoded(selector);
    api.watch(
        PATH + filter + "&resourceVersion=" + version,
        MAX_SILENCE,
        () -> {
          watched = true;
          outage.succeeded();
        },
        line -> applyEvent(parse(line), listener));
  }

  private static JsonNode parse(String line) {
    try {
      return JSON.readTree(line);
    } catch (JacksonException _) {
      throw ApiFailure.noResponse("the connection to the API server was interrupted");
    }
  }

  private void applyEvent(JsonNode event, Consumer<Collection<NodeSummary>> listener) {
    JsonNode object = event.path("object");
    String type = event.path("type").stringValue("");
    if (type.equals("ERROR")) {
      throw new ApiFailure(
          object.path("code").asInt(0), object.path("message").stringValue("the watch failed"));
    }
    version = object.path("metadata").path("resourceVersion").stringValue(version);
    if (type.equals("BOOKMARK")) {
      return;
    }
    NodeSummary node =
        NodeReader.one(JSON.writeValueAsString(object).getBytes(StandardCharsets.UTF_8));
    NodeSummary old =
        type.equals("DELETED") ? nodes.remove(node.name()) : nodes.put(node.name(), node);
    if (old == null || type.equals("DELETED") || differs(old, node)) {
      listener.accept(nodes.values());
    }
  }

  /// Compares fields rather than the resourceVersion, which changes with every heartbeat.
  private static boolean differs(NodeSummary old, NodeSummary now) {
    return old.unschedulable() != now.unschedulable()
        || !old.labels().equals(now.labels())
        || !old.annotations().equals(now.annotations());
  }
}
