package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.client.okhttp.OkHttpClientFactory;
import io.nodewright.cli.console.Failure;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Supplier;
import okhttp3.Headers;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import org.jspecify.annotations.Nullable;

/// fabric8's OkHttp transport, plus the kubeconfig settings that fabric8 does not pass to it: HTTPS
/// proxies, `tls-server-name`, and impersonation of a UID or a non-ASCII name.
final class Transport extends OkHttpClientFactory {

  private final @Nullable URI proxy;
  private final @Nullable String serverName;
  private final AuthInfo user;
  private final @Nullable ExecAuthentication exec;

  Transport(
      @Nullable URI proxy,
      @Nullable String serverName,
      AuthInfo user,
      @Nullable ExecAuthentication exec) {
    this.proxy = proxy;
    this.serverName = serverName;
    this.user = user;
    this.exec = exec;
  }

  /// Starts a request with current credentials.
  ///
  /// @throws ApiFailure if they cannot be renewed, so that a long command tries again
  <T> T authenticated(Supplier<T> request) {
    try {
      if (exec != null) {
        exec.renewIfDue();
      }
      return request.get();
    } catch (Failure e) {
      throw ApiFailure.noResponse(e.line());
    }
  }

  /// A prefix for error messages that names the proxy, without its password; empty if no proxy.
  String errorPrefix() {
    return proxy == null
        ? ""
        : "proxy %s://%s:%d: ".formatted(proxy.getScheme(), proxy.getHost(), proxy.getPort());
  }

  @Override
  protected void additionalConfig(OkHttpClient.Builder builder) {
    builder.addInterceptor(chain -> chain.proceed(impersonate(chain.request())));
    builder.addInterceptor(chain -> WebhookRetry.classify(chain.proceed(chain.request())));
    if (exec != null) {
      builder.addInterceptor(exec);
    }
    if (proxy == null) {
      builder.proxy(Proxy.NO_PROXY);
    } else {
      useProxy(builder, proxy);
    }
    if (serverName != null) {
      OkHttpClient defaults = builder.build();
      String name = serverName;
      builder.sslSocketFactory(
          new SniSocketFactory(defaults.sslSocketFactory(), name),
          Objects.requireNonNull(defaults.x509TrustManager()));
      builder.hostnameVerifier((_, session) -> defaults.hostnameVerifier().verify(name, session));
    }
  }

  private static void useProxy(OkHttpClient.Builder builder, URI proxy) {
    Proxy.Type type = proxy.getScheme().startsWith("socks") ? Proxy.Type.SOCKS : Proxy.Type.HTTP;
    builder.proxy(
        new Proxy(type, InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort())));
    if (proxy.getScheme().equals("https")) {
      builder.socketFactory(new TlsProxySocketFactory());
    }
    if (proxy.getUserInfo() != null) {
      String header = "Proxy-Authorization";
      String basic =
          "Basic "
              + Base64.getEncoder()
                  .encodeToString(proxy.getUserInfo().getBytes(StandardCharsets.UTF_8));
      builder.proxyAuthenticator(
          (_, response) ->
              response.request().header(header) == null
                  ? response.request().newBuilder().header(header, basic).build()
                  : null);
    }
  }

  private Request impersonate(Request request) {
    Headers.Builder headers = request.headers().newBuilder();
    if (user.getAs() != null) {
      headers.addUnsafeNonAscii("Impersonate-User", user.getAs());
    }
    if (user.getAsUid() != null) {
      headers.add("Impersonate-Uid", user.getAsUid());
    }
    user.getAsGroups().forEach(group -> headers.addUnsafeNonAscii("Impersonate-Group", group));
    for (var extra : user.getAsUserExtra().entrySet()) {
      String name = "Impersonate-Extra-" + ApiClient.encoded(extra.getKey());
      extra.getValue().forEach(value -> headers.addUnsafeNonAscii(name, value));
    }
    return request.newBuilder().headers(headers.build()).build();
  }
}
