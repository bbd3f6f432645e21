package io.nodewright.operator.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.nodewright.operator.settings.PrometheusSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Covers what proxies in front of Prometheus do. `MaintenancePolicyTest` uses a real server.
class PrometheusClientTest {
  private static final String EMPTY = "{\"data\":{\"result\":[]}}";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
  private final List<String> authorizations = new CopyOnWriteArrayList<>();
  private final Path credentials;

  PrometheusClientTest(@TempDir Path credentials) throws IOException {
    this.credentials = credentials;
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void credentialsAreReadForEachQuery() throws IOException {
    answer(200, EMPTY);
    Files.writeString(credentials.resolve("username"), "a");
    Files.writeString(credentials.resolve("password"), "b");
    assertEquals("", query(60));
    Files.writeString(credentials.resolve("token"), "secret\n");
    assertEquals("", query(60));
    assertEquals(List.of("Basic YTpi", "Bearer secret"), authorizations);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | <html>Sign in</html> | Prometheus answered HTTP 200: not a query result
          400 | {"error":"parse error"} | Prometheus answered HTTP 400: parse error
          200 | {"data":{"result":[]},"warnings":["store down"]} | the result may be incomplete: store down
          """)
  void onlyACompleteEmptyResultPasses(int code, String body, String failure) {
    answer(code, body);
    assertEquals(failure, query(60));
  }

  @Test
  void aStalledBodyTimesOut() {
    server.createContext("/", exchange -> exchange.sendResponseHeaders(200, 100));
    assertEquals("Prometheus did not answer within 1s", query(1));
  }

  private void answer(int code, String body) {
    server.createContext(
        "/api/v1/query",
        exchange -> {
          authorizations.addAll(
              exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
          exchange.sendResponseHeaders(code, 0);
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
  }

  private String query(int timeoutSeconds) {
    return new PrometheusClient(
            new PrometheusSettings(
                "http://127.0.0.1:" + server.getAddress().getPort(),
                credentials,
                Duration.ofSeconds(timeoutSeconds)))
        .query("up == 0")
        .orElse("");
  }
}
