package io.nodewright.operator.admission;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.nodewright.operator.settings.ListenAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

final class AdmissionServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AdmissionServer.class);

  /// Room for an update's old and new object, each at etcd's size limit, plus the envelope.
  private static final int MAX_BODY_BYTES = 8 << 20;

  private static final int SHUTDOWN_GRACE_SECONDS = 2;

  private final HttpsServer server;
  private final AtomicBoolean draining = new AtomicBoolean();

  static {
    // Let the API server close idle connections first. If we close one while a request is being
    // sent, the API server reports a failed webhook and does not retry.
    System.setProperty("sun.net.httpserver.idleInterval", "3600");
    System.setProperty("sun.net.httpserver.maxIdleConnections", "1000");
    // Without TCP_NODELAY, a response's last packet waits for the client to acknowledge the first.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  /// Starts the server.
  ///
  /// @param tls supplies the current certificate to each handshake
  /// @param answerers the webhooks, keyed by URL path
  /// @throws IOException if the port cannot be bound
  AdmissionServer(
      ListenAddress.HostPort at, SSLContext tls, Map<String, AdmissionWebhook> answerers)
      throws IOException {
    server = HttpsServer.create(at.address(), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    // Serve 404s ourselves: the JDK's handler leaves the body unread, which resets the connection.
    server.createContext("/", AdmissionServer::serveNotFound);
    answerers.forEach(
        (path, answerer) -> server.createContext(path, exchange -> serve(exchange, answerer)));
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  /// Adds `Connection: close` to all further responses, so that clients reconnect to another
  /// replica before this one stops.
  void drain() {
    draining.set(true);
  }

  /// Stops the server, giving requests in flight a short time to finish.
  @Override
  public void close() {
    server.stop(SHUTDOWN_GRACE_SECONDS);
  }

  private static void serveNotFound(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
      send(exchange, 404, "no webhook at this path");
    }
  }

  private void serve(HttpExchange exchange, AdmissionWebhook answerer) throws IOException {
    try (exchange) {
      if (draining.get()) {
        exchange.getResponseHeaders().set("Connection", "close");
      }
      if (!exchange.getRequestMethod().equals("POST")) {
        send(exchange, 405, "method not allowed; use POST");
        return;
      }
      byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
      if (body.length > MAX_BODY_BYTES) {
        send(exchange, 413, "request body too large");
        return;
      }
      AdmissionRequest request;
      try {
        request = AdmissionRequest.read(body);
      } catch (IllegalArgumentException e) {
        send(exchange, 400, String.valueOf(e.getMessage()));
        return;
      }
      answer(exchange, request, answerer);
    }
  }

  private static void answer(
      HttpExchange exchange, AdmissionRequest request, AdmissionWebhook answerer)
      throws IOException {
    byte[] answer;
    try {
      answer = answerer.admit(request).json(request.uid());
    } catch (RuntimeException e) {
      LOG.atError()
          .addKeyValue("path", exchange.getRequestURI().getPath())
          .addKeyValue("object", request.name())
          .setCause(e)
          .log("admission review failed");
      send(exchange, 500, "admission review failed: " + e.getMessage());
      return;
    }
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, answer.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(answer);
    }
  }

  private static void send(HttpExchange exchange, int code, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
    exchange.sendResponseHeaders(code, bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }
}
