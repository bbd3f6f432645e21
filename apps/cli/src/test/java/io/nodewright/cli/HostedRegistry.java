package io.nodewright.cli;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nodewright.sandbox.LocalRegistry;
import io.nodewright.sandbox.binaries.DebianPackages;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/// A [LocalRegistry] behind a proxy that imitates hosted registries: it requires a token, creates a
/// repository only when a push token is requested, and has immutable tags.
final class HostedRegistry implements AutoCloseable {
  static final String PASSWORD = "open-sesame";
  static final String TOKEN = "issued-token";
  static final String LOGIN =
      Base64.getEncoder().encodeToString(("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));

  /// As a fault's status: the registry processes the request, but the response is lost.
  static final int LOST = 0;

  private record Fault(String request, int status, String message) {}

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
  private final Set<String> repositories = ConcurrentHashMap.newKeySet();
  private final Set<String> tags = ConcurrentHashMap.newKeySet();
  private final AtomicInteger requests = new AtomicInteger();
  private final LocalRegistry backend;
  private final HttpServer proxy;

  HostedRegistry(Path folder) throws IOException {
    assumeTrue(DebianPackages.available(), "needs apt, for docker-registry and skopeo");
    backend = LocalRegistry.behindProxy(folder);
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", this::serve);
    proxy.start();
  }

  String address() {
    return "127.0.0.1:" + proxy.getAddress().getPort();
  }

  /// The registry itself, which needs no login.
  String backend() {
    return backend.address();
  }

  int requests() {
    return requests.get();
  }

  /// Fails the next request whose `METHOD PATH` matches the regular expression.
  void failOnce(String request, int status, String message) {
    faults.add(new Fault(request, status, message));
  }

  /// Removes the faults that no request has met, and returns their number.
  int clearFaults() {
    int unused = faults.size();
    faults.clear();
    return unused;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.incrementAndGet();
      byte[] body = exchange.getRequestBody().readAllBytes();
      String path = exchange.getRequestURI().getPath();
      String call = exchange.getRequestMethod() + " " + path;
      String given = exchange.getRequestHeaders().getFirst("Authorization");
      String repository = path.replaceFirst("^/v2/([^/]*).*", "$1");
      Fault fault = faults.peek();
      if (fault != null && call.matches(fault.request())) {
        faults.remove();
        if (fault.status() == LOST) {
          forward(exchange, body);
        } else {
          refuse(exchange, fault.status(), fault.message());
        }
      } else if (path.equals("/token")) {
        issueToken(exchange);
      } else if (!("Bearer " + TOKEN).equals(given)
          || !(repository.isEmpty() || repositories.contains(repository))) {
        exchange
            .getResponseHeaders()
            .add(
                "WWW-Authenticate",
                "Bearer realm=\"http://%s/token\",service=\"test\",scope=\"repository:%s:pull\""
                    .formatted(address(), repository));
        refuse(exchange, 401, "authentication required");
      } else if (tags.contains(call)) {
        refuse(exchange, 400, "the tag is immutable");
      } else {
        HttpResponse<byte[]> response = forward(exchange, body);
        for (String name : List.of("Location", "Content-Type", "Docker-Content-Digest")) {
          response
              .headers()
              .firstValue(name)
              .ifPresent(value -> exchange.getResponseHeaders().add(name, value));
        }
        reply(exchange, response.statusCode(), response.body());
      }
    }
  }

  private void issueToken(HttpExchange exchange) throws IOException {
    if (!("Basic " + LOGIN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      refuse(exchange, 401, "unknown account");
      return;
    }
    Pattern.compile("repository:([^:]+):pull,push")
        .matcher(exchange.getRequestURI().getQuery())
        .results()
        .forEach(scope -> repositories.add(scope.group(1)));
    reply(exchange, 200, ("{\"token\":\"" + TOKEN + "\"}").getBytes(StandardCharsets.UTF_8));
  }

  private HttpResponse<byte[]> forward(HttpExchange exchange, byte[] body) {
    String call = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    if (call.matches("PUT .*/manifests/[^:]+")) {
      tags.add(call);
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + backend() + exchange.getRequestURI()))
            .method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body));
    for (String name : List.of("Accept", "Content-Type")) {
      exchange
          .getRequestHeaders()
          .getOrDefault(name, List.of())
          .forEach(value -> request.header(name, value));
    }
    return client.sendAsync(request.build(), BodyHandlers.ofByteArray()).join();
  }

  /// A 429 has its message as `Retry-After`.
  private static void refuse(HttpExchange exchange, int status, String message) throws IOException {
    if (status == 429) {
      exchange.getResponseHeaders().add("Retry-After", message);
    }
    reply(
        exchange,
        status,
        "{\"errors\":[{\"message\":\"%s\"}]}".formatted(message).getBytes(StandardCharsets.UTF_8));
  }

  private static void reply(HttpExchange exchange, int status, byte[] body) throws IOException {
    boolean empty = body.length == 0 || exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(status, empty ? -1 : body.length);
    if (!empty) {
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    proxy.stop(0);
    client.close();
    backend.close();
  }
}
