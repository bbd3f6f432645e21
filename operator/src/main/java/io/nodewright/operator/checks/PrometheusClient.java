package io.nodewright.operator.checks;

import io.nodewright.engine.status.Texts;
import io.nodewright.operator.settings.PrometheusSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs instant queries. Credentials are read for each query, so a rotated Secret needs no restart.
record PrometheusClient(PrometheusSettings settings) {
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  /// What the query returned, or why it failed; empty only for a complete, empty result.
  Optional<String> query(String query) {
    if (settings.url().isEmpty()) {
      return Optional.of(
          "no Prometheus server is configured; set the Helm value"
              + " controllerManager.manager.env.prometheusUrl");
    }
    try {
      return interpret(send(query));
    } catch (TimeoutException e) {
      return Optional.of(
          "Prometheus did not answer within " + settings.timeout().toSeconds() + "s");
    } catch (ExecutionException e) {
      return Optional.of("the request to " + settings.url() + " failed: " + e.getCause());
    } catch (IOException | GeneralSecurityException e) {
      return Optional.of("cannot read the Prometheus credentials: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("the query was interrupted");
    }
  }

  private HttpResponse<String> send(String query)
      throws IOException,
          GeneralSecurityException,
          InterruptedException,
          ExecutionException,
          TimeoutException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
            URI.create(
                settings.url()
                    + "/api/v1/query?limit=100&query="
                    + URLEncoder.encode(query, StandardCharsets.UTF_8)));
    authorization().ifPresent(value -> request.header("Authorization", value));
    HttpClient client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(trust()).build();
    try {
      // A request's own timeout does not cover the body.
      return client
          .sendAsync(
              request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), MAX_RESPONSE_BYTES))
          .get(settings.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      client.shutdownNow();
    }
  }

  private static Optional<String> interpret(HttpResponse<String> response) {
    JsonNode body = parse(response.body());
    JsonNode result = body.at("/data/result");
    if (response.statusCode() != 200 || !result.isArray()) {
      return Optional.of(
          "Prometheus answered HTTP %d: %s"
              .formatted(
                  response.statusCode(), body.path("error").stringValue("not a query result")));
    }
    if (result.isEmpty()) {
      // Thanos and remote read report missing data as warnings.
      return body.at("/warnings/0")
          .stringValueOpt()
          .map(text -> "the result may be incomplete: " + text);
    }
    return Optional.of(
        "the query returned "
            + Texts.some(
                result.valueStream().map(PrometheusClient::describe).distinct().sorted().toList()));
  }

  /// Leaves out the value, which would change the status with every query.
  private static String describe(JsonNode series) {
    JsonNode labels = series.path("metric");
    return labels.isEmpty() ? "a value" : labels.path("alertname").stringValue(labels.toString());
  }

  private static JsonNode parse(String body) {
    try {
      return JsonMapper.shared().readTree(body);
    } catch (JacksonException _) {
      return JsonMapper.shared().missingNode();
    }
  }

  private Optional<String> authorization() throws IOException {
    String token = credential("token");
    if (!token.matches("\\p{Graph}*")) {
      // The HTTP client's own error would quote the token.
      throw new IOException("the token contains spaces or non-ASCII characters");
    }
    if (!token.isEmpty()) {
      return Optional.of("Bearer " + token);
    }
    String basic = credential("username") + ":" + credential("password");
    return basic.equals(":")
        ? Optional.empty()
        : Optional.of(
            "Basic " + Base64.getEncoder().encodeToString(basic.getBytes(StandardCharsets.UTF_8)));
  }

  private SSLContext trust() throws IOException, GeneralSecurityException {
    String pem = credential("ca.crt");
    if (pem.isEmpty()) {
      return SSLContext.getDefault();
    }
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (var certificate :
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))) {
      store.setCertificateEntry("ca-" + store.size(), certificate);
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private String credential(String name) throws IOException {
    Path file = settings.credentials().resolve(name);
    return Files.exists(file) ? Files.readString(file).strip() : "";
  }
}
