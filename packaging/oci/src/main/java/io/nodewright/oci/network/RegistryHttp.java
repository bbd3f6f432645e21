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
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;

/// Sends the requests for one registry, including those to its token and storage servers.
public final class RegistryHttp {
  private static final Duration CONNECT = Duration.ofSeconds(20);

  private final String host;
  private final Map<String, String> environment;
  private final Map<String, HttpClient> clientsByProxy = new HashMap<>();

  /// Reads the proxy and CA variables from `environment`.
  public RegistryHttp(String host, Map<String, String> environment) {
    this.host = host;
    this.environment = Map.copyOf(environment);
  }

  /// Sends one request and follows no redirect.
  ///
  /// @throws UnreachableServerException if repeating the request would not help
  public HttpResponse<String> send(HttpRequest request, BodyHandler<String> body)
      throws IOException, InterruptedException {
    String server = request.uri().getAuthority();
    HttpRoute route = route(request.uri());
    String via = route.via();
    try {
      HttpResponse<String> response = client(route).send(route.authorize(request), body);
      if (response.statusCode() == 407) {
        throw new UnreachableServerException(
            "cannot reach %s%s: it requires credentials; set HTTPS_PROXY=http://USER:PASSWORD@HOST:PORT"
                .formatted(server, via));
      }
      return response;
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw new UnreachableServerException("cannot reach %s%s: %s".formatted(server, via, why(e)));
    } catch (SSLHandshakeException e) {
      if (!caused(e, CertificateException.class)) {
        throw e;
      }
      throw new UnreachableServerException(
          "%s: its certificate is not trusted (%s); for a private CA, set SSL_CERT_FILE or put it in ~/.docker/certs.d/%s/ca.crt"
              .formatted(server, rootCause(e).getMessage(), host));
    } catch (IOException e) {
      if (String.valueOf(e.getMessage()).startsWith("Tunnel failed")) {
        throw new UnreachableServerException(
            "cannot reach %s%s: %s; check HTTPS_PROXY and NO_PROXY"
                .formatted(server, via, e.getMessage()));
      }
      throw e;
    }
  }

  private HttpRoute route(URI server) throws UnreachableServerException {
    try {
      return HttpRoute.to(server, environment);
    } catch (IllegalArgumentException e) {
      throw new UnreachableServerException(server.getHost() + ": " + e.getMessage());
    }
  }

  private HttpClient client(HttpRoute route) throws IOException {
    HttpClient client = clientsByProxy.get(route.via());
    if (client == null) {
      client =
          route
              .client()
              .connectTimeout(CONNECT)
              .sslContext(TrustedCertificates.context(host, environment))
              .build();
      clientsByProxy.put(route.via(), client);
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
