package io.nodewright.sandbox.request;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends raw requests to the API server. Failures are returned, not thrown.
public final class ApiRequests {
  /// The content type of a JSON merge patch.
  public static final String JSON_MERGE = "application/merge-patch+json";

  /// The content type of a strategic merge patch.
  public static final String STRATEGIC_MERGE = "application/strategic-merge-patch+json";

  /// The status of a request that received no response.
  public static final int UNANSWERED = 0;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final KubernetesClient client;

  /// Limits concurrent requests. The JDK's client fails any beyond the API server's 100 HTTP/2
  /// streams per connection, and other callers use the same connection.
  private final Semaphore streams = new Semaphore(30, true);

  /// Uses the connection and credentials of `client`.
  public ApiRequests(KubernetesClient client) {
    this.client = client;
  }

  /// Patches the object at `path`.
  ///
  /// @param contentType [#JSON_MERGE] or [#STRATEGIC_MERGE]
  /// @param patch serialized as JSON
  public Response patch(String path, String contentType, Object patch) {
    return send("PATCH", path, contentType, patch);
  }

  /// Deletes the object at `path`.
  ///
  /// @param options the DeleteOptions, serialized as JSON
  public Response delete(String path, Object options) {
    return send("DELETE", path, "application/json", options);
  }

  private Response send(String method, String path, String contentType, Object body) {
    var http = client.getHttpClient();
    var request =
        http.newHttpRequestBuilder()
            .uri(URI.create(client.getMasterUrl().toString()).resolve(path))
            .method(method, contentType, client.getKubernetesSerialization().asJson(body))
            .build();

    try {
      HttpResponse<String> response = exchange(request);
      return new Response(response.code(), response.isSuccessful() ? "" : response.body());
    } catch (ExecutionException | TimeoutException e) {
      return new Response(UNANSWERED, String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Response(UNANSWERED, "interrupted");
    }
  }

  private HttpResponse<String> exchange(HttpRequest request)
      throws InterruptedException, ExecutionException, TimeoutException {
    streams.acquire();
    try {
      return client
          .getHttpClient()
          .sendAsync(request, String.class)
          .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      streams.release();
    }
  }

  /// The outcome of a request.
  ///
  /// @param status the HTTP status, or [#UNANSWERED]
  /// @param problem the error response or exception message; empty on success
  public record Response(int status, String problem) {
    public boolean successful() {
      return status >= 200 && status < 300;
    }
  }
}
