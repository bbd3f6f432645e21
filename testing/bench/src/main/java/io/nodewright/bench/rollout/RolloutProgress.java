package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.nodewright.api.Keys;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A NodeWright's progress. It is requested as a Table, like `kubectl get` does, because that
/// response stays small however large the status is.
record RolloutProgress(boolean complete, int completeNodes) {

  static final RolloutProgress NONE = new RolloutProgress(false, 0);

  private static final JsonMapper JSON = new JsonMapper();

  /// Reads from the API server's cache; empty if the request is refused.
  static Optional<RolloutProgress> read(KubernetesClient client, String nodeWright) {
    var request =
        client
            .getHttpClient()
            .newHttpRequestBuilder()
            .uri(
                "%sapis/%s/nodewrights/%s?resourceVersion=0&includeObject=None"
                    .formatted(client.getMasterUrl(), Keys.GROUP_VERSION, nodeWright))
            .header("Accept", "application/json;as=Table;g=meta.k8s.io;v=v1")
            .build();
    return Optional.of(client.getHttpClient().sendAsync(request, String.class).join())
        .filter(HttpResponse::isSuccessful)
        .map(response -> of(JSON.readTree(response.body())));
  }

  private static RolloutProgress of(JsonNode table) {
    List<String> columns = table.path("columnDefinitions").findValuesAsString("name");
    JsonNode cells = table.at("/rows/0/cells");
    String count = cells.path(columns.indexOf("Complete Nodes")).asString("");
    return new RolloutProgress(
        cells.path(columns.indexOf("Status")).asString("").equals("complete"),
        count.contains("/") ? Integer.parseInt(count.substring(0, count.indexOf('/'))) : 0);
  }
}
