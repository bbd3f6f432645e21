package io.nodewright.systemtest.proxy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Receives the operator's CloudEvents on a loopback port.
final class NotificationReceiver implements AutoCloseable {
  private final List<JsonNode> events = new CopyOnWriteArrayList<>();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  NotificationReceiver() throws IOException {
    server.createContext("/", this::receive);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /// How many completed rollouts of `nodeWright` were reported. A repeated delivery counts once.
  long completions(String nodeWright) {
    return events.stream()
        .filter(event -> event.path("subject").asString().equals(nodeWright))
        .filter(event -> event.path("type").asString().equals("io.nodewright.rollout.completed"))
        .map(event -> event.path("id").asString())
        .distinct()
        .count();
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      events.add(JsonMapper.shared().readTree(exchange.getRequestBody()));
      exchange.sendResponseHeaders(202, -1);
    }
  }
}
