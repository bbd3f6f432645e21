package io.nodewright.operator.checks;

import io.nodewright.operator.http.HttpCall;
import io.nodewright.operator.http.HttpCredentials;
import io.nodewright.operator.http.ResponseSanitizer;
import io.nodewright.operator.settings.PrometheusSettings;
import io.nodewright.proxy.HttpRoute;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs instant queries. Credentials are read for each query, so a rotated Secret needs no restart.
record PrometheusClient(PrometheusSettings settings) {
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  /// `partial_response=false` makes Thanos fail if a store is down. A partial response could
  /// otherwise look complete, because older query frontends drop the warning that marks it.
  private static final String OPTIONAL_PARAMETERS = "limit=100&partial_response=false&";

  /// Runs the query and returns why the check fails. It passes only on a complete result with no
  /// series.
  Optional<String> query(String query) {
    if (settings.url().isEmpty()) {
      return Optional.of(
          "no Prometheus server is configured; set the Helm value"
              + " controllerManager.manager.env.prometheusUrl");
    }
    HttpRoute route;
    try {
      route = HttpRoute.to(URI.create(settings.url()), System.getenv());
    } catch (IllegalArgumentException e) {
      return Optional.of("cannot reach Prometheus: " + e.getMessage());
    }
    try {
      HttpCredentials credentials = HttpCredentials.read(settings.credentials());
      ResponseSanitizer quoting = new ResponseSanitizer(credentials.secrets(), settings.headers());
      try {
        return new PrometheusResponse(send(route, query, credentials), quoting)
            .failure()
            .map(route::explain);
      } catch (ExecutionException e) {
        return Optional.of(
            "the request to %s failed: %s"
                .formatted(settings.url() + route.via(), HttpCall.describe(e)));
      }
    } catch (TimeoutException e) {
      return Optional.of(
          "Prometheus did not answer within " + settings.timeout().toSeconds() + "s" + route.via());
    } catch (IOException | GeneralSecurityException e) {
      return Optional.of("cannot read the Prometheus credentials: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("the query was interrupted");
    }
  }

  private HttpResponse<String> send(HttpRoute route, String query, HttpCredentials credentials)
      throws IOException,
          GeneralSecurityException,
          InterruptedException,
          ExecutionException,
          TimeoutException {
    HttpClient client = route.client().sslContext(credentials.tls().context()).build();
    String parameter = "query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
    try {
      // Time out on the future, because an HttpRequest's timeout does not cover reading the body.
      return get(client, route, OPTIONAL_PARAMETERS + parameter, credentials)
          .thenCompose(
              response ->
                  // Retry with only the query: Google's managed service rejects unknown parameters.
                  response.statusCode() == 400
                      ? get(client, route, parameter, credentials)
                      : CompletableFuture.completedFuture(response))
          .get(settings.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      client.shutdownNow();
    }
  }

  private CompletableFuture<HttpResponse<String>> get(
      HttpClient client, HttpRoute route, String parameters, HttpCredentials credentials) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(settings.url() + "/api/v1/query?" + parameters));
    settings.headers().forEach(request::header);
    credentials.authorization().ifPresent(value -> request.header("Authorization", value));
    return client.sendAsync(
        route.authorize(request.build()),
        BodyHandlers.limiting(BodyHandlers.ofString(), MAX_RESPONSE_BYTES));
  }
}
