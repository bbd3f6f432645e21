package io.nodewright.systemtest.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Sends raw requests to the API server, so that tests can check the whole response, including
/// warnings.
final class RawRequests {

  private static final String GROUP = "/apis/nodewright.nvidia.com/v1alpha1/";

  private final KubernetesClient client;

  RawRequests(KubernetesClient client) {
    this.client = client;
  }

  /// An HTTP response.
  ///
  /// @param code 0 if there was no response
  /// @param warnings the values of the `Warning` headers
  record Response(int code, String body, List<String> warnings) {
    boolean accepted() {
      return code >= 200 && code < 300;
    }

    /// The error message, with the schema's `packages[name]` paths normalized to `packages.name`.
    String message() {
      return JsonMapper.shared()
          .readTree(body)
          .path("message")
          .asString("")
          .replaceAll("packages\\[([^\\]]+)\\]", "packages.$1");
    }
  }

  JsonNode read(String plural, String name) {
    return JsonMapper.shared().readTree(send("GET", plural + "/" + name, "").body());
  }

  /// Applies a JSON merge patch. Unlike the `try` methods, this is not a dry run.
  Response patch(String plural, String name, String merge) {
    return send("PATCH", plural + "/" + name, merge, "application/merge-patch+json");
  }

  /// Creates an object as a dry run.
  Response tryCreate(String plural, String yaml) {
    return send("POST", plural + "?dryRun=All", yaml);
  }

  /// Replaces an object as a dry run.
  Response tryReplace(String plural, String name, String yaml) {
    return send("PUT", plural + "/" + name + "?dryRun=All", yaml);
  }

  private Response send(String method, String path, String yaml) {
    return send(method, path, yaml, "application/yaml");
  }

  private Response send(String method, String path, String body, String type) {
    try {
      URI server = URI.create(client.getMasterUrl().toString());
      HttpResponse<String> answer =
          client
              .getHttpClient()
              .sendAsync(
                  client
                      .getHttpClient()
                      .newHttpRequestBuilder()
                      .uri(server.resolve(GROUP + path).toString())
                      .method(method, type, body)
                      .build(),
                  String.class)
              .join();
      return new Response(answer.code(), answer.body(), answer.headers("Warning"));
    } catch (CompletionException e) {
      return new Response(0, String.valueOf(e.getCause()), List.of());
    }
  }
}
