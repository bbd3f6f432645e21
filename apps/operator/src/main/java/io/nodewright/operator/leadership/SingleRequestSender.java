package io.nodewright.operator.leadership;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Sends exactly one request, with a timeout for the whole response. Used instead of fabric8's
/// `patch`, which reads the object first, and `delete`, which takes no UID precondition.
final class SingleRequestSender {

  private final KubernetesClient client;
  private final Duration timeout;

  SingleRequestSender(KubernetesClient client, Duration timeout) {
    this.client = client;
    this.timeout = timeout;
  }

  /// @param path an API path with a leading slash
  /// @throws KubernetesClientException with the response's status code, or 0 if there was no
  ///   response
  String send(String method, String path, String contentType, String body) {
    String server = client.getMasterUrl().toString();
    HttpRequest request =
        client
            .getHttpClient()
            .newHttpRequestBuilder()
            .uri((server.endsWith("/") ? server.substring(0, server.length() - 1) : server) + path)
            .method(method, contentType, body)
            .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
            .build();
    HttpResponse<byte[]> answer = await(client.getHttpClient().sendAsync(request, byte[].class));
    String text = new String(answer.body(), StandardCharsets.UTF_8);
    if (!answer.isSuccessful()) {
      throw refusal(answer.code(), text);
    }
    return text;
  }

  /// Waits for the whole response. fabric8's own timeout ends at the first byte.
  private HttpResponse<byte[]> await(CompletableFuture<HttpResponse<byte[]>> answer) {
    try {
      return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KubernetesClientException("interrupted while waiting for the response", e);
    } catch (TimeoutException e) {
      answer.cancel(true);
      throw new KubernetesClientException("no response within " + timeout, e);
    } catch (ExecutionException e) {
      throw new KubernetesClientException("request failed: " + e.getCause(), e);
    }
  }

  private KubernetesClientException refusal(int code, String text) {
    Status status = status(text);
    String message =
        status == null || status.getMessage() == null ? "status " + code : status.getMessage();
    return new KubernetesClientException(message, code, status);
  }

  /// Null if the body is not a Status, as when a proxy sends the error.
  private @Nullable Status status(String text) {
    try {
      return client.getKubernetesSerialization().unmarshal(text, Status.class);
    } catch (KubernetesClientException | JacksonException e) {
      return null;
    }
  }
}
