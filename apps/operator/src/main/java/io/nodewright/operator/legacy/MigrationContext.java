package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.operator.leadership.FencedClient;
import io.nodewright.operator.settings.OperatorSettings;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The migration's dependencies on the rest of the operator.
///
/// @param writes the client for writes, which only the leader may make
/// @param caches updated with the result of every write, so that no reconcile sees older state
/// @param instance this replica's name in events
/// @param leading whether this replica leads and has synced its caches
/// @param reconcileAll enqueues every NodeWright
public record MigrationContext(
    KubernetesClient client,
    FencedClient writes,
    Caches caches,
    OperatorSettings settings,
    String instance,
    BooleanSupplier leading,
    Runnable reconcileAll) {

  String namespace() {
    return settings.namespace();
  }

  /// Reads an API path; empty if it is not found.
  Optional<JsonNode> read(String path) {
    return Optional.ofNullable(client.raw(path)).map(JsonMapper.shared()::readTree);
  }

  /// Merge-patches a NodeWright or its status, and caches the response.
  NodeWright patchNodeWright(String path, String patch) {
    return caches
        .nodeWrights()
        .write(() -> writes.patch(path, PatchType.JSON_MERGE, patch, NodeWright.class));
  }

  /// The API server's message, without the client library's description of the request.
  static String describe(Throwable failure) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof KubernetesClientException answer && answer.getStatus() != null) {
        return RequestFailure.of(answer).message();
      }
    }
    return Objects.toString(failure.getMessage(), failure.toString());
  }
}
