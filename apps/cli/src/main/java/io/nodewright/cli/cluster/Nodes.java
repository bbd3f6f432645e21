package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.node.CordonClaims;
import io.nodewright.api.node.PatchOperation;
import io.nodewright.cli.console.Failure;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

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

  /// Merges a patch into a node. One that removes a cordon annotation must name a resource version.
  public SeenNode merge(String name, JsonNode patch) {
    JsonNode complete = patch.deepCopy();
    for (var annotation : patch.at("/metadata/annotations").properties()) {
      if (annotation.getKey().startsWith(Keys.cordon("")) && annotation.getValue().isNull()) {
        disownCordon(name, annotation.getKey(), complete.withObject("/metadata"));
      }
    }
    return NodeReader.one(api.merge(path(name), complete));
  }

  /// Drops an earlier operator's claim on the cordon in the same write as its annotation. The claim
  /// would otherwise look foreign, and NodeWrights that share the cordon would never lift it.
  private void disownCordon(String name, String annotation, ObjectNode metadata) {
    byte[] stored = api.get(path(name));
    JsonNode node = JsonMapper.shared().readTree(stored);
    for (PatchOperation.Remove removal :
        CordonClaims.disownEarlierOperator(api.typed(stored, Node.class), annotation)) {
      JsonPointer claim = JsonPointer.compile(removal.path());
      ((ObjectNode) node.at(claim.head())).remove(claim.last().getMatchingProperty());
      metadata.set("managedFields", node.at("/metadata/managedFields"));
    }
  }

  private static String path(String name) {
    return PATH + "/" + ApiServer.encoded(name);
  }
}
