package io.nodewright.operator.http;

import io.nodewright.proxy.HttpRoute;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/// Sends one request on its own connection, so that rotated certificates apply at once. Redirects
/// are not followed.
public final class HttpCall {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private HttpCall() {}

  /// Returns the response, whatever its status.
  ///
  /// @throws IOException if the request fails. Its message never contains the URL, but the message
  ///   of its cause may.
  public static <T> HttpResponse<T> send(
      HttpRequest.Builder request, HttpCredentials credentials, HttpResponse.BodyHandler<T> body)
      throws IOException {
    credentials.authorization().ifPresent(value -> request.header("Authorization", value));
    HttpRequest built = request.build();
    HttpRoute route = route(built.uri());
    HttpClient client = client(route, credentials);
    try {
      // Time out on the future, because an HttpRequest's timeout does not cover reading the body.
      return client
          .sendAsync(route.authorize(built), body)
          .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new IOException("no response within " + TIMEOUT.toSeconds() + "s" + route.via(), e);
    } catch (ExecutionException e) {
      throw new IOException(route.explain(describe(e)), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the request was interrupted", e);
    } finally {
      client.shutdownNow();
    }
  }

  private static HttpRoute route(URI server) throws IOException {
    try {
      return HttpRoute.to(server, System.getenv());
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static HttpClient client(HttpRoute route, HttpCredentials credentials)
      throws IOException {
    try {
      return route.client().sslContext(credentials.tls().context()).build();
    } catch (GeneralSecurityException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Says why a request failed, without the URL or any text from the server.
  public static String describe(Throwable error) {
    String problem = "the connection was closed, or the response is invalid";
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      problem =
          switch (cause) {
            case UnresolvedAddressException _ -> "the host name does not resolve";
            case ConnectException _ -> "cannot connect; check the URL and any egress rules";
            case SSLException _ -> "TLS failed; for a private CA, add ca.crt to the Secret";
            case IOException e when String.valueOf(e.getMessage()).startsWith("Tunnel failed") ->
                e.getMessage() + "; check HTTPS_PROXY and NO_PROXY";
            case IOException e when String.valueOf(e.getMessage()).contains("exceeds capacity") ->
                "the response is too large";
            default -> problem;
          };
    }
    return problem;
  }
}
