package io.nodewright.cli.cluster;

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

  private final ApiServer api;
  private final String selector;
  private SortedMap<String, SeenNode> nodes;
  private String version;
  private boolean stale;

  public NodeWatch(ApiServer api, Nodes.Listed from) {
    this.api = api;
    this.selector = from.selector();
    this.nodes = new TreeMap<>(from.byName());
    this.version = from.version();
  }

  /// Passes all nodes to the listener whenever one is added or deleted, or its labels, NodeWright
  /// annotations or cordon change. Runs until the thread is interrupted.
  public void follow(Consumer<Collection<SeenNode>> news) {
    while (!Thread.currentThread().isInterrupted()) {
      if (stale) {
        Nodes.Listed again = new Nodes(api).list(selector);
        nodes = new TreeMap<>(again.byName());
        version = again.version();
        stale = false;
        news.accept(nodes.values());
      }
      String filter = selector.isEmpty() ? "" : "&labelSelector=" + ApiServer.encoded(selector);
      api.lines(
          PATH + filter + "&resourceVersion=" + version, line -> take(JSON.readTree(line), news));
    }
  }

  private boolean take(JsonNode event, Consumer<Collection<SeenNode>> news) {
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
    SeenNode node =
        NodeReader.one(JSON.writeValueAsString(object).getBytes(StandardCharsets.UTF_8));
    SeenNode old =
        type.equals("DELETED") ? nodes.remove(node.name()) : nodes.put(node.name(), node);
    if (old == null || type.equals("DELETED") || differs(old, node)) {
      news.accept(nodes.values());
    }
    return true;
  }

  /// Ignores the resourceVersion, which also changes with every heartbeat.
  private static boolean differs(SeenNode old, SeenNode now) {
    return old.unschedulable() != now.unschedulable()
        || !old.labels().equals(now.labels())
        || !old.annotations().equals(now.annotations());
  }
}
