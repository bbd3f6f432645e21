package io.nodewright.operator.notifications;

import io.nodewright.operator.http.HttpCall;
import io.nodewright.operator.http.HttpCredentials;
import io.nodewright.operator.metrics.DeliveryMetrics.Outcome;
import io.nodewright.operator.settings.NotificationSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Posts notifications to the URL in a mounted Secret, which is read each time so that it can be
/// rotated. The URL is a credential, so errors include neither the URL nor the response body, which
/// might echo it.
record Webhook(Path secret, NotificationSettings.Format format, String cluster) {

  /// The result of one request.
  ///
  /// @param retryAfter the delay that the server asked for, or zero
  record Response(Outcome outcome, String error, Duration retryAfter) {}

  Response post(Notification notification) {
    Payload payload = Payload.of(notification, format, cluster);
    try {
      HttpRequest.Builder request =
          request()
              .header("Content-Type", payload.contentType())
              .POST(HttpRequest.BodyPublishers.ofString(payload.body()));
      return classify(
          HttpCall.send(
              request, HttpCredentials.read(secret), HttpResponse.BodyHandlers.discarding()));
    } catch (IOException e) {
      return new Response(Outcome.FAILED, String.valueOf(e.getMessage()), Duration.ZERO);
    }
  }

  private HttpRequest.Builder request() throws IOException {
    Path file = secret.resolve("url");
    if (!Files.exists(file)) {
      throw new IOException(
          "the Secret or its key url is missing; create it in the operator's namespace");
    }
    try {
      URI url = URI.create(Files.readString(file).strip());
      if (url.getUserInfo() != null) {
        throw new IOException(
            "the Secret's url has a user name; use the keys username and password");
      }
      return HttpRequest.newBuilder(url);
    } catch (IllegalArgumentException _) {
      throw new IOException(
          "the Secret's url is invalid; use a URL such as https://example.com/hook");
    }
  }

  /// Maps a response to an outcome. A notification is dropped only if the server rejects its body.
  /// Other errors, even a revoked URL, are retried, because the user may correct the Secret.
  private static Response classify(HttpResponse<Void> response) {
    int status = response.statusCode();
    if (status / 100 == 2) {
      return new Response(Outcome.DELIVERED, "", Duration.ZERO);
    }
    Duration retryAfter =
        Duration.ofSeconds(
            response
                .headers()
                .firstValue("Retry-After")
                .filter(text -> text.matches("[0-9]{1,9}"))
                .map(Long::parseLong)
                .orElse(0L));
    String error = "HTTP " + status;
    return switch (status) {
      case 400, 413, 415, 422 ->
          new Response(
              Outcome.DROPPED,
              error + "; check the receiver's format and the Secret's url",
              retryAfter);
      case 301, 302, 307, 308, 401, 403, 404, 410 ->
          new Response(
              Outcome.FAILED, error + "; check the Secret's url and credentials", retryAfter);
      default -> new Response(Outcome.FAILED, error, retryAfter);
    };
  }
}
