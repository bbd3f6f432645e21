package io.nodewright.cli.cluster;

import io.nodewright.api.internal.edit.NodeSummary;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Watches nodes, starting from the result of a list.
public final class NodeWatch {

  private static final JsonMapper JSON = new JsonMapper();
  private static final String PATH = "/api/v1/nodes?watch=true&allowWatchBookmarks=true";

  private final ApiClient api;
  private final String selector;
  private SortedMap<String, NodeSummary> nodes;
  private String version;
  private boolean stale;

  public NodeWatch(ApiClient api, NodeClient.ListResult from) {
    this.api = api;
    this.selector = from.selector();
    this.nodes = new TreeMap<>(from.byName());
    this.version = from.version();
  }

  /// Passes all nodes to the listener whenever one is added or deleted, or its labels, NodeWright
  /// annotations or cordon change. Runs until the thread is interrupted.
  public void follow(Consumer<Collection<NodeSummary>> listener) {
    while (!Thread.currentThread().isInterrupted()) {
      if (stale) {
        NodeClient.ListResult again = new NodeClient(api).list(selector);
        nodes = new TreeMap<>(again.byName());
        version = again.version();
        stale = false;
        listener.accept(nodes.values());
      }
      String filter = selector.isEmpty() ? "" : "&labelSelector=" + ApiClient.encoded(selector);
      api.lines(
          PATH + filter + "&resourceVersion=" + version,
          line -> applyEvent(JSON.readTree(line), listener));
    }
  }

  private boolean applyEvent(JsonNode event, Consumer<Collection<NodeSummary>> listener) {
    JsonNode object = event.path("object");
    String type = event.path("type").stringValue("");
    if (type.equals("ERROR")) {
      stale = true; // the resourceVersion has expired, so list again
      return false;
    }
    version = object.path("metadata").path("resourceVersion").stringValue(version);
    if (type.equals("BOOKMARK")) {
      return true;
    }
    NodeSummary node =
        NodeReader.one(JSON.writeValueAsString(object).getBytes(StandardCharsets.UTF_8));
    NodeSummary old =
        type.equals("DELETED") ? nodes.remove(node.name()) : nodes.put(node.name(), node);
    if (old == null || type.equals("DELETED") || differs(old, node)) {
      listener.accept(nodes.values());
    }
    return true;
  }

  /// Compares fields rather than the resourceVersion, which changes with every heartbeat.
  private static boolean differs(NodeSummary old, NodeSummary now) {
    return old.unschedulable() != now.unschedulable()
        || !old.labels().equals(now.labels())
        || !old.annotations().equals(now.annotations());
  }
}
