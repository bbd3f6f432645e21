package io.nodewright.operator.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.operator.certificates.ReloadableCertificate;
import io.nodewright.operator.settings.ListenAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.SSLContext;

/// Serves `/metrics` over HTTPS to clients that the API server authorizes. The certificate is
/// self-signed, so scrapers cannot verify it. Every replica serves metrics, not only the leader.
public final class MetricsServer implements AutoCloseable {

  private static final String PATH = "/metrics";
  private static final String SCHEME = "Bearer ";
  private static final String NAME = "nodewright-metrics";

  /// Long enough that the certificate never needs renewal.
  private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(3650);

  private final HttpsServer server;
  private final OperatorMetrics metrics;
  private final AccessReviews reviews;

  /// Starts the server.
  ///
  /// @param client for TokenReviews and SubjectAccessReviews; should have a short request timeout
  /// @throws IOException if the port cannot be bound
  public MetricsServer(ListenAddress.HostPort at, OperatorMetrics metrics, KubernetesClient client)
      throws IOException {
    this(
        at,
        metrics,
        new CachedAccessReviews(new ApiServerAccessReviews(client, PATH), Clock.systemUTC()),
        ReloadableCertificate.selfSigned(NAME, Clock.systemUTC().instant(), CERTIFICATE_LIFETIME)
            .context());
  }

  MetricsServer(
      ListenAddress.HostPort at, OperatorMetrics metrics, AccessReviews reviews, SSLContext tls)
      throws IOException {
    this.metrics = metrics;
    this.reviews = reviews;
    server = HttpsServer.create(at.address(), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::serve);
    server.start();
  }

  public int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (!exchange.getRequestURI().getPath().equals(PATH)) {
        send(exchange, 404, "not found");
        return;
      }
      if (!exchange.getRequestMethod().equals("GET")) {
        send(exchange, 405, "method not allowed; use GET");
        return;
      }
      switch (access(exchange)) {
        case GRANTED -> sendMetrics(exchange);
        case UNKNOWN_READER -> {
          exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
          send(exchange, 401, "a valid bearer token is required");
        }
        case DENIED -> send(exchange, 403, "forbidden: missing RBAC permission to get " + PATH);
        case UNDECIDED -> send(exchange, 500, "TokenReview or SubjectAccessReview failed");
      }
    }
  }

  private AccessDecision access(HttpExchange exchange) {
    String header = exchange.getRequestHeaders().getFirst("Authorization");
    if (header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      return AccessDecision.UNKNOWN_READER;
    }
    String token = header.substring(SCHEME.length()).strip();
    return token.isEmpty() ? AccessDecision.UNKNOWN_READER : reviews.review(token);
  }

  private void sendMetrics(HttpExchange exchange) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    if (acceptsGzip(exchange)) {
      exchange.getResponseHeaders().set("Content-Encoding", "gzip");
      try (OutputStream packed = new GZIPOutputStream(body)) {
        metrics.write(packed);
      }
    } else {
      metrics.write(body);
    }
    send(exchange, 200, OperatorMetrics.CONTENT_TYPE, body.toByteArray());
  }

  private static boolean acceptsGzip(HttpExchange exchange) {
    String accepted = exchange.getRequestHeaders().getFirst("Accept-Encoding");
    return accepted != null && accepted.contains("gzip");
  }

  private static void send(HttpExchange exchange, int code, String text) throws IOException {
    send(exchange, code, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
  }

  private static void send(HttpExchange exchange, int code, String type, byte[] body)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(code, body.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(body);
    }
  }
}
