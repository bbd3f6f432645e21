package io.nodewright.images.program;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A fake API server for AOT training. It serves the objects passed to its constructor; other reads
/// get an empty list or "not found". Watches send no events. Writes succeed but are not stored.
final class TrainingApiServer implements AutoCloseable {

  private static final JsonMapper JSON = new JsonMapper();
  private static final String NOT_FOUND =
      "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"reason\":\"NotFound\",\"code\":404}";

  private final TrainingCertificate certificate;
  private final Function<String, Optional<String>> objects;
  private final HttpsServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /// Listens on a free loopback port.
  ///
  /// @param objects the JSON to return for a path
  TrainingApiServer(Function<String, Optional<String>> objects) throws IOException {
    this.objects = objects;
    certificate = TrainingCertificate.generate();
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.serverContext()));
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  /// A kubeconfig that authenticates with a token, as the operator's pod does.
  String tokenKubeconfig() throws IOException {
    return kubeconfig("token: training");
  }

  /// A kubeconfig with a client certificate, as most users have.
  String certificateKubeconfig() throws IOException {
    return kubeconfig(
        "client-certificate-data: %s, client-key-data: %s"
            .formatted(certificate.certificateData(), certificate.keyData()));
  }

  private String kubeconfig(String credentials) throws IOException {
    return """
        apiVersion: v1
        kind: Config
        current-context: training
        contexts:
        - {name: training, context: {cluster: training, user: training}}
        clusters:
        - {name: training, cluster: {server: "https://127.0.0.1:%d", certificate-authority-data: %s}}
        users:
        - {name: training, user: {%s}}
        """
        .formatted(server.getAddress().getPort(), certificate.certificateData(), credentials);
  }

  static String list(String items) {
    return "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[" + items + "]}";
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String query = exchange.getRequestURI().getQuery();
    byte[] body = exchange.getRequestBody().readAllBytes();
    Optional<String> object = objects.apply(path);
    if (exchange.getRequestHeaders().containsKey("Upgrade")) {
      reply(exchange, 200, "{}"); // refuse the WebSocket, so the client watches over HTTP
    } else if (object.isPresent()) {
      reply(exchange, 200, object.get());
    } else if (!exchange.getRequestMethod().equals("GET")) {
      reply(exchange, exchange.getRequestMethod().equals("POST") ? 201 : 200, stored(body));
    } else if (query != null && query.contains("watch=true")) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().flush(); // stays open until the server stops
    } else if (path.equals("/version")) {
      reply(exchange, 200, "{\"major\":\"1\",\"minor\":\"34\",\"gitVersion\":\"v1.34.0\"}");
    } else if (namesAnObject(path)) {
      reply(exchange, 404, NOT_FOUND);
    } else {
      reply(exchange, 200, list(""));
    }
  }

  private static boolean namesAnObject(String path) {
    List<String> parts = List.of(path.substring(1).split("/", -1));
    int resource = parts.getFirst().equals("api") ? 2 : 3;
    if (parts.size() > resource && parts.get(resource).equals("namespaces")) {
      resource += 2;
    }
    return parts.size() > resource + 1;
  }

  private static String stored(byte[] body) {
    if (body.length > 0 && JSON.readTree(body) instanceof ObjectNode object) {
      ObjectNode metadata = object.withObject("metadata");
      metadata.put("resourceVersion", "2");
      metadata.put("uid", "00000000-0000-0000-0000-000000000001");
      if (object.path("kind").asString("").endsWith("AccessReview")) {
        object.withObject("status").put("allowed", true);
      }
      return object.toString();
    }
    return "{\"metadata\":{\"resourceVersion\":\"2\"}}";
  }

  private static void reply(HttpExchange exchange, int status, String json) throws IOException {
    boolean gzip = "gzip".equals(exchange.getRequestHeaders().getFirst("Accept-Encoding"));
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    if (gzip) {
      exchange.getResponseHeaders().set("Content-Encoding", "gzip");
    }
    byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, gzip ? 0 : bytes.length);
    try (OutputStream out =
        gzip ? new GZIPOutputStream(exchange.getResponseBody()) : exchange.getResponseBody()) {
      out.write(bytes);
    }
  }
}
