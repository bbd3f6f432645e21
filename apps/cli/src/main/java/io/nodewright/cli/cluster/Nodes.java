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

/// Reads and patches Nodes.
public final class Nodes {

  private static final String PATH = "/api/v1/nodes";

  private final ApiServer api;

  public Nodes(ApiServer api) {
    this.api = api;
  }

  /// The result of listing nodes.
  ///
  /// @param version the list's resourceVersion, from which a watch can start
  /// @param selector the label selector that was applied; empty for none
  public record Listed(SortedMap<String, SeenNode> byName, String version, String selector) {
    public Listed {
      byName = Collections.unmodifiableSortedMap(byName);
    }
  }

  public Listed list() {
    return list("");
  }

  /// Lists the nodes that match a label selector; an empty selector matches all.
  ///
  /// @throws Failure if the selector is invalid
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
        // Fetch the next page while this one is being parsed.
        coming = api.ask(ApiServer.page(path, page.next()));
      }
      page.each(node -> nodes.put(node.name(), node));
      if (last) {
        return new Listed(nodes, page.version(), selector);
      }
    }
  }

  /// Passes the name of every node to `each`.
  public void names(Consumer<String> each) {
    api.names(PATH, each);
  }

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

  /// Sends a merge patch. A patch that removes a cordon annotation must include a resourceVersion.
  public SeenNode merge(String name, JsonNode patch) {
    JsonNode complete = patch.deepCopy();
    for (var annotation : patch.at("/metadata/annotations").properties()) {
      if (annotation.getKey().startsWith(Keys.cordon("")) && annotation.getValue().isNull()) {
        disownCordon(name, annotation.getKey(), complete.withObject("/metadata"));
      }
    }
    return NodeReader.one(api.merge(path(name), complete));
  }

  /// Removes an earlier operator's `managedFields` entry for the cordon in the same write as the
  /// cordon annotation. Otherwise the cordon would seem to belong to someone else, and other
  /// NodeWrights that share it would never uncordon the node.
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
