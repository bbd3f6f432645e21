package io.nodewright.cli.plan;

import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// The cluster's NodeWrights and policies as JSON, which manifests are merged into.
final class StoredResources {
  private final ApiClient api;
  private final PlanWarnings notices;
  private final Map<String, Map<String, JsonNode>> collections = new HashMap<>();
  private final Set<String> forbidden = new HashSet<>();

  StoredResources(ApiClient api, PlanWarnings notices) {
    this.api = api;
    this.notices = notices;
    collections.put(
        PlanInputKind.NODEWRIGHT.path(), list(PlanInputKind.NODEWRIGHT.path())); // must succeed
  }

  /// The stored object, or a `MissingNode` if there is none.
  JsonNode get(PlanInputKind kind, String name) {
    return collection(kind.kind(), kind.path()).getOrDefault(name, MissingNode.getInstance());
  }

  JsonNode legacy(LegacyKind kind, String name) {
    return collection(kind.kind(), kind.path()).getOrDefault(name, MissingNode.getInstance());
  }

  Collection<JsonNode> all(PlanInputKind kind) {
    return collection(kind.kind(), kind.path()).values();
  }

  boolean forbidden(PlanInputKind kind) {
    return forbidden.contains(kind.path());
  }

  private Map<String, JsonNode> collection(String kind, String path) {
    if (!collections.containsKey(path)
        && !forbidden.contains(path)
        && !notices.tryRead(
            "The effect of each stored " + kind, () -> collections.put(path, list(path)))) {
      forbidden.add(path);
    }
    return collections.getOrDefault(path, Map.of());
  }

  private Map<String, JsonNode> list(String path) {
    Map<String, JsonNode> objects = new TreeMap<>();
    try {
      api.items(path, each -> objects.put(Conversion.name(each), each));
    } catch (ApiFailure e) {
      if (!e.notFound()) { // an older chart lacks some CRDs
        throw e;
      }
    }
    return objects;
  }
}
