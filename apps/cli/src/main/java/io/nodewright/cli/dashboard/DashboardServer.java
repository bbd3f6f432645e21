package io.nodewright.cli.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nodewright.cli.console.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/// Serves the dashboard on loopback. The access token is in the URL path and not in a cookie, which
/// browsers would also send to every other port of the host.
public final class DashboardServer implements AutoCloseable {

  /// The allowed `Host` headers, to prevent DNS rebinding. Any port matches, to allow SSH tunnels.
  private static final Pattern HOST = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d+)?");

  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
              + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Referrer-Policy",
          "no-referrer",
          "X-Content-Type-Options",
          "nosniff",
          "Cache-Control",
          "no-store");

  private final Dashboard dashboard;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final String root;

  private record Response(int code, String type, String body) {
    static Response error(int code, String message) {
      return new Response(code, "text/plain", message + "\n");
    }

    static Response html(String body) {
      return new Response(200, "text/html", body);
    }
  }

  /// Starts listening on `port`, or on a free port if it is 0.
  public DashboardServer(Dashboard dashboard, int port) {
    this.dashboard = dashboard;
    byte[] token = new byte[16];
    new SecureRandom().nextBytes(token);
    root = "/" + HexFormat.of().formatHex(token) + "/";
    try {
      server =
          HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
    } catch (IOException e) {
      throw new Failure(
          "cannot listen on 127.0.0.1:%s: %s; choose another --port"
              .formatted(port, e.getMessage()));
    }
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  /// The page's URL, including the token.
  public String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + root;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response;
      try {
        response = refusal(exchange).orElseGet(() -> route(exchange));
      } catch (RuntimeException e) {
        response = Response.error(500, "The page could not be rendered: " + e);
      }
      HEADERS.forEach(exchange.getResponseHeaders()::set);
      exchange.getResponseHeaders().set("Content-Type", response.type() + "; charset=utf-8");
      byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
      if (body.length == 0 || exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(response.code(), -1);
      } else {
        exchange.sendResponseHeaders(response.code(), body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  private Optional<Response> refusal(HttpExchange exchange) {
    String host = exchange.getRequestHeaders().getFirst("Host");
    if (host == null || !HOST.matcher(host).matches()) {
      return Optional.of(Response.error(403, "Open the dashboard at 127.0.0.1 or localhost."));
    }
    byte[] path = exchange.getRequestURI().getRawPath().getBytes(StandardCharsets.UTF_8);
    if (!MessageDigest.isEqual(
        root.getBytes(StandardCharsets.UTF_8), Arrays.copyOf(path, root.length()))) {
      return Optional.of(
          Response.error(
              403,
              "Wrong token. Open the full address that kubectl nodewright dashboard printed."));
    }
    if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
      exchange.getResponseHeaders().set("Allow", "GET, HEAD");
      return Optional.of(Response.error(405, "The dashboard is read-only."));
    }
    return Optional.empty();
  }

  private Response route(HttpExchange exchange) {
    URI uri = exchange.getRequestURI();
    ViewQuery query = ViewQuery.parse(Objects.requireNonNullElse(uri.getRawQuery(), ""));
    String name = uri.getRawPath().substring(root.length());
    return switch (name) {
      case "" -> Response.html(dashboard.page());
      case "overview" -> overview(exchange, query);
      case "activity" -> Response.html(dashboard.activity(query));
      case "theme.css", "layout.css", "views.css" ->
          new Response(200, "text/css", Templates.asset(name));
      case "app.js" -> new Response(200, "text/javascript", Templates.asset(name));
      case "icon.svg" -> new Response(200, "image/svg+xml", Templates.asset(name));
      default -> Response.error(404, "Not found.");
    };
  }

  private Response overview(HttpExchange exchange, ViewQuery query) {
    // Only polls send an ETag. Other requests, such as clicks, accept an older snapshot.
    String known = exchange.getRequestHeaders().getFirst("If-None-Match");
    DashboardSnapshot fleet =
        known == null || known.isEmpty() ? dashboard.recentFleet() : dashboard.fleet();
    String tag = "\"" + fleet.time() + "\"";
    exchange.getResponseHeaders().set("ETag", tag);
    return tag.equals(known)
        ? new Response(304, "text/html", "")
        : Response.html(Templates.render("frame", PageFrame.of(fleet, query)));
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
