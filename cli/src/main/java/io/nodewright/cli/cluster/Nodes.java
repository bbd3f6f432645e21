package io.nodewright.cli.cluster;

import io.nodewright.cli.console.Failure;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/// Reads and patches of nodes.
public final class Nodes {

  private static final String PATH = "/api/v1/nodes";

  private final ApiServer api;

  /// @param api the cluster
  public Nodes(ApiServer api) {
    this.api = api;
  }

  /// A list of nodes at one time.
  ///
  /// @param byName the nodes
  /// @param version of the list, to watch from
  /// @param selector the label selector that was applied; empty for none
  public record Listed(SortedMap<String, SeenNode> byName, String version, String selector) {
    /// Wraps the map.
    public Listed {
      byName = Collections.unmodifiableSortedMap(byName);
    }
  }

  /// All nodes, by pages.
  public Listed list() {
    return list("");
  }

  /// The nodes that a label selector selects, in its usual written form; all for an empty one.
  ///
  /// @throws Failure that names the selector when it is none
  public Listed list(String selector) {
    try {
      return read(selector);
    } catch (ApiFailure e) {
      throw e.malformed() && !selector.isEmpty()
          ? new Failure("invalid --selector \"%s\": %s".formatted(selector, e.line()))
          : e;
    }
  }

  private Listed read(String selector) {
    SortedMap<String, SeenNode> nodes = new TreeMap<>();
    String path =
        selector.isEmpty() ? PATH : PATH + "?labelSelector=" + ApiServer.encoded(selector);
    ApiServer.Asked coming = api.ask(ApiServer.page(path, ""));
    while (true) {
      NodePage page = NodePage.of(api.answer(coming));
      boolean last = page.next().isEmpty();
      if (!last) {
        // The server makes the next page while this one is read.
        coming = api.ask(ApiServer.page(path, page.next()));
      }
      page.each(node -> nodes.put(node.name(), node));
      if (last) {
        return new Listed(nodes, page.version(), selector);
      }
    }
  }

  /// Tells the names of all nodes.
  public void names(Consumer<String> each) {
    api.names(PATH, each);
  }

  /// The node of that name, if there is one.
  public Optional<SeenNode> find(String name) {
    try {
      return Optional.of(NodeReader.one(api.get(path(name))));
    } catch (ApiFailure e) {
      if (e.notFound()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// Merges a patch into a node.
  public SeenNode merge(String name, JsonNode patch) {
    return NodeReader.one(api.merge(path(name), patch));
  }

  private static String path(String name) {
    return PATH + "/" + ApiServer.encoded(name);
  }
}
