package io.nodewright.cli;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An API server that returns canned responses and records every request. Requests are identified
/// by method and path, such as `GET /apis`; unknown ones get a 404.
final class FakeApiServer implements AutoCloseable {

  static final String DEPLOYMENT =
      """
      {"metadata":{"name":"op","namespace":"%s","labels":{"control-plane":"controller-manager",
      "app.kubernetes.io/name":"nodewright"}},"spec":{"template":{"spec":{"containers":[{"image":"%s"}]}}}}
      """;

  /// Ends a body after which the connection breaks.
  static final String BREAK = "<break>";

  private record CannedResponse(int code, String body, Duration after) {}

  private static final CannedResponse NOT_FOUND =
      new CannedResponse(404, "{\"kind\":\"Status\",\"message\":\"not found\"}", Duration.ZERO);

  private final HttpServer server;
  private final Path folder;
  private final Map<String, CannedResponse> answers = new ConcurrentHashMap<>();
  private final Map<String, Queue<String>> turns = new ConcurrentHashMap<>();
  private final Map<String, List<String>> paged = new ConcurrentHashMap<>();
  private final Map<String, List<String>> warnings = new ConcurrentHashMap<>();
  private final List<String> queries = new CopyOnWriteArrayList<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<Headers> headers = new CopyOnWriteArrayList<>();

  /// Starts a server whose discovery document lists these API groups.
  FakeApiServer(String... groups) {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      folder = Files.createTempDirectory("stand-in");
      Files.writeString(
          folder.resolve("config"),
          """
          {"apiVersion":"v1","kind":"Config","current-context":"c","contexts":[{"name":"c","context":
          {"cluster":"c","user":"u"}}],"clusters":[{"name":"c","cluster":{"server":
          "http://127.0.0.1:%d"}}],"users":[{"name":"u","user":{"token":"t"}}]}
          """
              .formatted(server.getAddress().getPort()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    StringBuilder served = new StringBuilder();
    for (String group : groups) {
      served.append(served.isEmpty() ? "" : ",").append("{\"name\":\"" + group + "\"}");
    }
    answers("GET /apis", "{\"groups\":[" + served + "]}");
    server.createContext("/", this::handle);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  /// Responds to this request with 200 and `body`.
  void answers(String call, String body) {
    answers.put(call, new CannedResponse(200, body, Duration.ZERO));
  }

  /// Responds to this request with 200 and `body` after a delay.
  void answersAfter(Duration after, String call, String body) {
    answers.put(call, new CannedResponse(200, body, after));
  }

  /// Responds to successive requests with each body in turn, then repeats the last one.
  void answersInSequence(String call, String... bodies) {
    answers.put(call, new CannedResponse(200, bodies[bodies.length - 1], Duration.ZERO));
    turns.put(call, new ConcurrentLinkedQueue<>(List.of(bodies)));
  }

  /// Serves these items as a list, honoring `limit` and `continue`.
  void pages(String call, List<String> items) {
    paged.put(call, List.copyOf(items));
  }

  /// Adds these `Warning` headers to the responses to this request.
  void warns(String call, String... values) {
    warnings.put(call, List.of(values));
  }

  /// Responds to this request with an error Status.
  void refuses(String call, int code, String message) {
    answers.put(
        call,
        new CannedResponse(
            code, "{\"kind\":\"Status\",\"message\":\"" + message + "\"}", Duration.ZERO));
  }

  /// Serves an operator Deployment in this namespace.
  void operator(String namespace, String image) {
    answers(
        "GET /apis/apps/v1/namespaces/" + namespace + "/deployments",
        "{\"items\":[" + DEPLOYMENT.formatted(namespace, image) + "]}");
  }

  /// The method and path of every request received.
  List<String> calls() {
    return List.copyOf(calls);
  }

  /// The value of this header in every request received; empty where it was absent.
  List<String> headers(String name) {
    return headers.stream()
        .map(each -> String.valueOf(each.getOrDefault(name, List.of("")).getFirst()))
        .toList();
  }

  /// The raw query string of every request received.
  List<String> queries() {
    return List.copyOf(queries);
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /// Runs a plugin command against this server.
  CommandResult run(String... words) {
    return CommandResult.of(environment(), words);
  }

  Map<String, String> environment() {
    return Map.of("KUBECONFIG", folder.resolve("config").toString(), "HOME", folder.toString());
  }

  private void handle(HttpExchange exchange) throws IOException {
    String call = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    calls.add(call);
    headers.add(exchange.getRequestHeaders());
    String query = String.valueOf(exchange.getRequestURI().getRawQuery());
    queries.add(query);
    CannedResponse answer = answer(call, query);
    if (!answer.after().isZero()) {
      LockSupport.parkNanos(answer.after().toNanos()); // simulates a slow server
    }
    byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
    warnings
        .getOrDefault(call, List.of())
        .forEach(value -> exchange.getResponseHeaders().add("Warning", value));
    exchange.sendResponseHeaders(answer.code(), body.length);
    exchange
        .getResponseBody()
        .write(body, 0, body.length - (answer.body().endsWith(BREAK) ? BREAK.length() : 0));
    exchange.getResponseBody().flush();
    exchange.close();
  }

  private CannedResponse answer(String call, String query) {
    Queue<String> turn = turns.get(call + "?" + query);
    String next = turn == null ? null : turn.poll();
    if (turn == null) {
      turn = turns.get(call);
      next = turn == null ? null : turn.poll();
    }
    if (next != null) {
      return new CannedResponse(200, next, Duration.ZERO);
    }
    List<String> items = paged.get(call);
    if (items != null) {
      return page(items, query);
    }
    CannedResponse whole = answers.getOrDefault(call, NOT_FOUND);
    return answers.getOrDefault(call + "?" + query, whole);
  }

  private static CannedResponse page(List<String> items, String query) {
    int from = number(query, "continue", 0);
    int to = Math.min(items.size(), from + number(query, "limit", items.size()));
    String next = to < items.size() ? Integer.toString(to) : "";
    String text =
        "{\"metadata\":{\"resourceVersion\":\"9\",\"continue\":\"%s\"},\"items\":[%s]}"
            .formatted(next, String.join(",", items.subList(from, to)));
    return new CannedResponse(200, text, Duration.ZERO);
  }

  private static int number(String query, String name, int otherwise) {
    Matcher found = Pattern.compile("(?:^|&)" + name + "=([0-9]+)").matcher(query);
    return found.find() ? Integer.parseInt(found.group(1)) : otherwise;
  }

  void stop() {
    server.stop(0);
  }

  @Override
  public void close() {
    stop();
    try {
      Files.delete(folder.resolve("config"));
      Files.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
