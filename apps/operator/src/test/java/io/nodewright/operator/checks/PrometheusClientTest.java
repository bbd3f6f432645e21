package io.nodewright.operator.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Queries against a stub that responds like the proxies in front of Prometheus.
/// `MaintenancePolicyTest` uses a real Prometheus server.
class PrometheusClientTest {
  private static final String EMPTY = "{\"data\":{\"result\":[]}}";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
  private final List<String> authorizations = new CopyOnWriteArrayList<>();
  private final SortedMap<String, String> headers = new TreeMap<>();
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
          200 | <html>Sign in</html> | Prometheus answered HTTP 200, not a query result: Sign in
          401 | no org id | Prometheus answered HTTP 401: no org id
          403 | {"message":"Missing Authentication Token"} | Prometheus answered HTTP 403: {"message":"Missing Authentication Token"}
          502 | <html><style>p {}</style><h1>Bad</h1> <p>Gateway</html> | Prometheus answered HTTP 502: Bad Gateway
          503 | '' | Prometheus answered HTTP 503: the body is empty
          200 | {"status":"error","error":"down","data":{"result":[]}} | Prometheus answered HTTP 200, not a query result: down
          200 | {"isPartial":true,"data":{"result":[]}} | the result is incomplete: the server marked it as partial
          200 | {"isPartial":false,"data":{"result":[]}} | ''
          200 | {"data":{"result":[]},"infos":["a note"],"warnings":null} | ''
          200 | {"data":{"result":[]},"warnings":["PromQL info: no counter"]} | ''
          200 | {"data":{"result":[]},"warnings":["PromQL info: a","PromQL warning: b"]} | the result may be incomplete: PromQL warning: b
          200 | {"data":{"result":[]},"warnings":["store b","store a"]} | the result may be incomplete: store a; store b
          200 | {"data":{"result":[]},"warnings":[{"store":1}]} | the result may be incomplete: {"store":1}
          200 | {"data":{"result":[{"metric":{"alertname":"Hot"}}]}} | the query returned Hot
          400 | {"error":"parse error"} | Prometheus answered HTTP 400: parse error
          200 | {"data":{"result":[]},"warnings":["store down"]} | the result may be incomplete: store down
          """)
  void onlyACompleteEmptyResultPasses(int code, String body, String failure) {
    answer(code, body);
    assertEquals(failure, query(60));
  }

  @Test
  void anErrorIsQuotedOnOneBoundedLine() {
    answer(500, "first\r\n\tsecond\u001b " + "x".repeat(10_000));
    String failure = query(60);
    assertTrue(failure.startsWith("Prometheus answered HTTP 500: first second xxx"), failure);
    assertTrue(failure.length() < 300, failure);
  }

  @Test
  void credentialsThatTheServerEchoesAreRedacted() throws IOException {
    Files.writeString(credentials.resolve("username"), "reader");
    Files.writeString(credentials.resolve("password"), "p<a>ss");
    headers.put("X-Api-Key", "k3y");
    headers.put("X-Scope-OrgID", "gpu");
    answer(401, "<p>gpu: cmVhZGVyOnA8YT5zcw== p<a>ss p&lt;a&gt;ss k3y Bearer abcdefghijklmnop.cut");
    assertEquals(
        "Prometheus answered HTTP 401: gpu: [redacted] [redacted] [redacted] [redacted] Bearer"
            + " [redacted]",
        query(60));
  }

  @Test
  void aRedirectIsNamedWithoutItsParametersAndIsNotFollowed() {
    server.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Location", "/sign-in?state=1#token");
          exchange.sendResponseHeaders(302, -1);
          exchange.close();
        });
    assertEquals(
        "Prometheus answered HTTP 302, a redirect to /sign-in; redirects are not followed, so check"
            + " prometheusUrl and the credentials",
        query(60));
  }

  @Test
  void theTenantIsSentAndPartialResponsesAreDeclined() {
    headers.put("X-Scope-OrgID", "a|b");
    server.createContext(
        "/",
        exchange -> {
          String echo =
              exchange.getRequestHeaders().getFirst("X-Scope-OrgID")
                  + " "
                  + exchange.getRequestURI().getQuery();
          exchange.sendResponseHeaders(500, 0);
          exchange.getResponseBody().write(echo.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    assertEquals(
        "Prometheus answered HTTP 500: a|b limit=100&partial_response=false&query=up+==+0",
        query(60));
  }

  @Test
  void aServerThatRejectsUnknownParametersGetsOnlyTheQuery() {
    server.createContext(
        "/",
        exchange -> {
          boolean plain = "query=up+==+0".equals(exchange.getRequestURI().getQuery());
          exchange.sendResponseHeaders(plain ? 200 : 400, 0);
          exchange.getResponseBody().write(EMPTY.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    assertEquals("", query(60));
  }

  @Test
  void aConnectionErrorIsASentence() {
    server.stop(0);
    String failure = query(60);
    assertTrue(
        failure.endsWith("failed: cannot connect; check the URL and any egress rules"), failure);
  }

  @Test
  void anOversizedResponseIsReportedAsSuch() {
    answer(200, " ".repeat(2 << 20));
    String failure = query(60);
    assertTrue(failure.endsWith("failed: the response is too large"), failure);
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
                Duration.ofSeconds(timeoutSeconds),
                headers))
        .query("up == 0")
        .orElse("");
  }
}
