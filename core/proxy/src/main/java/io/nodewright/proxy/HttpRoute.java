package io.nodewright.proxy;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How the JDK's HTTP client reaches a server: directly, or through the proxy of [ProxyRules].
public final class HttpRoute {
  private final @Nullable URI proxy;

  private HttpRoute(@Nullable URI proxy) {
    this.proxy = proxy;
  }

  /// The route to a server.
  ///
  /// @throws IllegalArgumentException if the proxy is invalid, or of a kind that the client lacks
  public static HttpRoute to(URI server, Map<String, String> environment) {
    URI proxy = ProxyRules.of(server, "", environment).orElse(null);
    if (proxy != null && !proxy.getScheme().equals("http")) {
      throw new IllegalArgumentException(
          "%s proxies are not supported here; use an http:// proxy, or add the server to NO_PROXY"
              .formatted(proxy.getScheme()));
    }
    return new HttpRoute(proxy);
  }

  /// A builder of HTTP/1.1 clients that take this route.
  public HttpClient.Builder client() {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    return proxy == null
        ? builder
        : builder.proxy(
            ProxySelector.of(InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort())));
  }

  /// The request with the proxy's credentials, if it has any.
  public HttpRequest authorize(HttpRequest request) {
    return Optional.ofNullable(proxy)
        .map(URI::getUserInfo)
        .map(user -> Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)))
        .map(
            basic ->
                HttpRequest.newBuilder(request, (_, _) -> true)
                    .header("Proxy-Authorization", "Basic " + basic)
                    .build())
        .orElse(request);
  }

  /// For messages: ` through the proxy HOST:PORT`, or nothing.
  public String via() {
    return proxy == null
        ? ""
        : " through the proxy %s:%d".formatted(proxy.getHost(), proxy.getPort());
  }

  /// The error message, with the proxy that the request was sent through, if any.
  public String explain(String error) {
    return proxy == null ? error : error + " (sent" + via() + ")";
  }
}
