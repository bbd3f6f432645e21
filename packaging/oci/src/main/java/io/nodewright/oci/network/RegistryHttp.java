package io.nodewright.oci.network;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/// Sends the requests for one registry, including those to its token and storage servers.
public final class RegistryHttp {
  private static final Duration CONNECT = Duration.ofSeconds(20);

  private final String host;
  private final Map<String, String> environment;
  private final Map<String, HttpClient> clientsByProxy = new HashMap<>();

  static {
    // Allow basic proxy authentication for HTTPS, as curl and Go do. Java disables it by default.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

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
    Optional<URI> proxy = proxy(request.uri());
    String via =
        proxy
            .map(each -> " through the proxy %s:%d".formatted(each.getHost(), each.getPort()))
            .orElse("");
    try {
      HttpResponse<String> response = client(proxy).send(authorized(request, proxy), body);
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

  private Optional<URI> proxy(URI server) throws UnreachableServerException {
    try {
      Optional<URI> proxy = ProxyRules.of(server, "", environment);
      if (proxy.isPresent() && !proxy.get().getScheme().equals("http")) {
        throw new UnreachableServerException(
            "%s proxies are not supported for registries; use an http:// proxy, or add %s to NO_PROXY"
                .formatted(proxy.get().getScheme(), server.getHost()));
      }
      return proxy;
    } catch (IllegalArgumentException e) {
      throw new UnreachableServerException(String.valueOf(e.getMessage()));
    }
  }

  private static HttpRequest authorized(HttpRequest request, Optional<URI> proxy) {
    return proxy
        .map(URI::getUserInfo)
        .map(user -> Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)))
        .map(
            basic ->
                HttpRequest.newBuilder(request, (_, _) -> true)
                    .header("Proxy-Authorization", "Basic " + basic)
                    .build())
        .orElse(request);
  }

  private HttpClient client(Optional<URI> proxy) throws IOException {
    String key = proxy.map(URI::toString).orElse("");
    HttpClient client = clientsByProxy.get(key);
    if (client == null) {
      HttpClient.Builder builder =
          HttpClient.newBuilder()
              .connectTimeout(CONNECT)
              .version(HttpClient.Version.HTTP_1_1)
              .sslContext(TrustedCertificates.context(host, environment));
      proxy.ifPresent(
          each ->
              builder.proxy(
                  ProxySelector.of(
                      InetSocketAddress.createUnresolved(each.getHost(), each.getPort()))));
      client = builder.build();
      clientsByProxy.put(key, client);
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
