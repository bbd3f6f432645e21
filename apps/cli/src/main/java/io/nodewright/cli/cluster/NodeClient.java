package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.node.CordonClaims;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.node.PatchOperation;
import io.nodewright.cli.console.Failure;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Reads and patches Nodes.
public final class NodeClient {

  private static final String PATH = "/api/v1/nodes";

  private final ApiClient api;

  public NodeClient(ApiClient api) {
    this.api = api;
  }

  /// The result of listing nodes.
  ///
  /// @param version the list's resourceVersion, from which a watch can start
  /// @param selector the label selector that was applied; empty for none
  public record ListResult(SortedMap<String, NodeSummary> byName, String version, String selector) {
    public ListResult {
      byName = Collections.unmodifiableSortedMap(byName);
    }
  }

  public ListResult list() {
    return list("");
  }

  /// Lists the nodes that match a label selector; an empty selector matches all.
  ///
  /// @throws Failure if the selector is invalid
  public ListResult list(String selector) {
    try {
      return read(selector);
    } catch (ApiFailure e) {
      throw e.badRequest() && !selector.isEmpty()
          ? new Failure("invalid --selector \"%s\": %s".formatted(selector, e.line()))
          : e;
    }
  }

  private ListResult read(String selector) {
    SortedMap<String, NodeSummary> nodes = new TreeMap<>();
    String path =
        selector.isEmpty() ? PATH : PATH + "?labelSelector=" + ApiClient.encoded(selector);
    ApiClient.PendingRequest pending = api.send(ApiClient.page(path, ""));
    while (true) {
      NodePage page = NodePage.of(api.awaitBody(pending));
      boolean last = page.next().isEmpty();
      if (!last) {
        // Fetch the next page while this one is being parsed.
        pending = api.send(ApiClient.page(path, page.next()));
      }
      page.each(node -> nodes.put(node.name(), node));
      if (last) {
        return new ListResult(nodes, page.version(), selector);
      }
    }
  }

  /// Fails unless the user may read these nodes or, without any, list all.
  public void requireReadable(List<String> names) {
    if (names.isEmpty()) {
      api.get(PATH + "?limit=1");
    }
    names.forEach(name -> api.get(path(name)));
  }

  public void names(Consumer<String> each) {
    api.names(PATH, each);
  }

  public Optional<NodeSummary> find(String name) {
    try {
      return Optional.of(NodeReader.one(api.get(path(name))));
    } catch (ApiFailure e) {
      if (e.notFound()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// The node as the operator sees it.
  public NodeView view(String name) {
    return new NodeViews().of(api.object(path(name), Node.class));
  }

  /// Sends a merge patch. A patch that removes a cordon annotation must include a resourceVersion.
  public NodeSummary merge(String name, JsonNode patch) {
    JsonNode complete = patch.deepCopy();
    for (var annotation : patch.at("/metadata/annotations").properties()) {
      if (annotation.getKey().startsWith(Keys.cordon("")) && annotation.getValue().isNull()) {
        disownCordon(name, annotation.getKey(), complete.withObject("/metadata"));
      }
    }
    return NodeReader.one(api.merge(path(name), complete));
  }

  /// Extends a patch that removes a cordon annotation. If a previous operator (another field
  /// manager) set the annotation, the patch also drops that manager's ownership of
  /// `spec.unschedulable`. Otherwise the operator would assume that a third party cordoned the
  /// node, and never uncordon it.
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
    return PATH + "/" + ApiClient.encoded(name);
  }
}
