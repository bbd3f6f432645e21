package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.nodewright.cli.console.Failure;
import java.io.IOException;
import java.time.Instant;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import okhttp3.Interceptor;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// Authenticates requests with a credential plugin's response, until that expires or gets a 401.
final class ExecAuthentication implements Interceptor {
  private final CredentialPlugin plugin;
  private final @Nullable String serverName;
  private volatile Login login;

  /// @param serverName the kubeconfig's `tls-server-name`
  /// @throws Failure if the plugin fails
  ExecAuthentication(CredentialPlugin plugin, @Nullable String serverName) {
    this.plugin = plugin;
    this.serverName = serverName;
    this.login = new Login(plugin.run());
  }

  /// Call this before a request, so that a prompt does not count against the request's timeout.
  ///
  /// @throws Failure if the plugin fails
  synchronized void renewIfDue() {
    if (login.rejected || Instant.now().isAfter(login.credentials.expiry())) {
      login = new Login(plugin.run());
    }
  }

  @Override
  public Response intercept(Chain chain) throws IOException {
    Login used = login;
    Response response = used.send(chain);
    if (response.code() != 401 || !replace(used)) {
      return response;
    }
    response.close();
    return login.send(chain); // also safe for a write, which the server did not process
  }

  /// Runs the plugin once, however many requests were rejected together.
  ///
  /// @return whether there are newer credentials
  private synchronized boolean replace(Login used) {
    if (!used.rejected) {
      used.rejected = true;
      try {
        renewIfDue();
      } catch (Failure _) {
        // Report the 401: fabric8 would retry after an exception, and the plugin would prompt
        // again.
        return false;
      }
    }
    return !login.rejected;
  }

  private final class Login {
    private final CredentialPlugin.Credentials credentials;
    private @Nullable SSLSocketFactory sockets;
    private boolean rejected;

    Login(CredentialPlugin.Credentials credentials) {
      this.credentials = credentials;
    }

    Response send(Chain chain) throws IOException {
      Request.Builder request = chain.request().newBuilder();
      if (!credentials.token().isEmpty()) {
        request.header("Authorization", "Bearer " + credentials.token());
      }
      X509TrustManager trust = chain.getX509TrustManagerOrNull();
      return credentials.keys().isEmpty() || trust == null
          ? chain.proceed(request.build())
          : chain.withSslSocketFactory(sockets(trust), trust).proceed(request.build());
    }

    /// With its own TLS context, a new certificate reuses no connection or session of the old one.
    private synchronized SSLSocketFactory sockets(X509TrustManager trust) {
      if (sockets == null) {
        SSLSocketFactory plain =
            SSLUtils.sslContext(
                    credentials.keys().toArray(new KeyManager[0]), new TrustManager[] {trust})
                .getSocketFactory();
        sockets = serverName == null ? plain : new SniSocketFactory(plain, serverName);
      }
      return sockets;
    }
  }
}
