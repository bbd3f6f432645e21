package io.nodewright.oci.network;

import io.nodewright.proxy.HttpRoute;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Sends the requests for one registry, including those to its token and storage servers.
public final class RegistryHttp {
  private static final Duration CONNECT = Duration.ofSeconds(20);

  private final String host;
  private final Map<String, String> environment;
  private final Map<String, HttpClient> clients = new HashMap<>();
  private final Set<String> reached = new HashSet<>();

  /// Reads the proxy and CA variables from `environment`.
  public RegistryHttp(String host, Map<String, String> environment) {
    this.host = host;
    this.environment = Map.copyOf(environment);
  }

  /// Sends one request and follows no redirect.
  ///
  /// @throws UnreachableServerException if repeating the request would not help
  /// @throws TransientException if it might
  public HttpResponse<String> send(HttpRequest request, BodyHandler<String> body)
      throws IOException, InterruptedException {
    String server = request.uri().getAuthority();
    HttpRoute route = route(request.uri());
    String via = route.via();
    HttpClient client = client(route, request.uri().getScheme());
    HttpResponse<String> response;
    try {
      response = client.send(route.authorize(request), body);
    } catch (IOException e) {
      throw explain(e, server, via);
    }
    if (response.statusCode() == 407) {
      throw new UnreachableServerException(
          "cannot reach %s%s: it requires credentials; set HTTPS_PROXY=http://USER:PASSWORD@HOST:PORT"
              .formatted(server, via));
    }
    reached.add(server);
    return response;
  }

  private IOException explain(IOException failure, String server, String via) {
    if (caused(failure, CertificateException.class)) {
      return new UnreachableServerException(
          "%s: its certificate is not trusted (%s); for a private CA, set SSL_CERT_FILE or put it in ~/.docker/certs.d/%s/ca.crt"
              .formatted(server, rootCause(failure).getMessage(), host));
    }
    String detail = Objects.requireNonNullElse(failure.getMessage(), "it was closed");
    String problem;
    if (failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException) {
      problem = why(failure);
    } else if (detail.startsWith("Tunnel failed")) {
      problem = detail + "; check HTTPS_PROXY and NO_PROXY";
    } else {
      return new TransientException(
          "the connection to %s%s failed: %s".formatted(server, via, detail), Duration.ZERO);
    }
    String message = "cannot reach %s%s: %s".formatted(server, via, problem);
    // A server that has answered before is probably restarting. Otherwise the address is wrong.
    return reached.contains(server)
        ? new TransientException(message, Duration.ZERO)
        : new UnreachableServerException(message);
  }

  private HttpRoute route(URI server) throws UnreachableServerException {
    try {
      return HttpRoute.to(server, environment);
    } catch (IllegalArgumentException e) {
      throw new UnreachableServerException(server.getHost() + ": " + e.getMessage());
    }
  }

  private HttpClient client(HttpRoute route, String scheme) throws IOException {
    String key = scheme + route.via();
    HttpClient client = clients.get(key);
    if (client == null) {
      HttpClient.Builder builder = route.client().connectTimeout(CONNECT);
      // Loading the CAs takes longer than a small push.
      if (!scheme.equals("http")) {
        builder.sslContext(TrustedCertificates.context(host, environment));
      }
      client = builder.build();
      clients.put(key, client);
    }
    return client;
  }

  private static String why(IOException failure) {
    if (failure instanceof HttpConnectTimeoutException) {
      return "connection timed out";
    }
    return caused(failure, UnresolvedAddressException.class)
        ? "no such host"
        : "connection refused";
  }

  private static boolean caused(Throwable failure, Class<? extends Throwable> type) {
    return causes(failure).stream().anyMatch(type::isInstance);
  }

  private static Throwable rootCause(Throwable failure) {
    return causes(failure).getLast();
  }

  private static List<Throwable> causes(Throwable failure) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable each = failure; each != null; each = each.getCause()) {
      causes.add(each);
    }
    return causes;
  }
}
