package io.nodewright.oci.registry;

import io.nodewright.oci.network.RegistryHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Sends authenticated requests to one repository, and turns refusals into errors.
final class RegistrySession {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(10);

  /// In bytes per second. An upload's timeout is long enough to finish at this rate.
  private static final long SLOWEST_UPLOAD = 50_000;

  private static final int MAX_REDIRECTS = 5;
  private static final Set<Integer> REDIRECT_CODES = Set.of(301, 302, 303, 307, 308);

  private final RegistryHttp http;
  private final String repository;
  private final ErrorText errors = new ErrorText();
  private final Authorization authorization;
  private Registry registry;
  private String header = "";

  RegistrySession(
      Registry registry,
      String name,
      Credentials credentials,
      Access access,
      Map<String, String> environment) {
    this.registry = registry;
    this.http = new RegistryHttp(registry.host(), environment);
    this.repository = registry.repository(name);
    this.authorization = new Authorization(credentials, access, http, errors);
  }

  HttpRequest.Builder request(String rest) {
    return HttpRequest.newBuilder(registry.uri(repository + "/" + rest));
  }

  HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return send(request, BodyHandlers.ofString());
  }

  /// Sends a request, and repeats it with credentials if the registry asks for them. Call it
  /// through [Retries].
  HttpResponse<String> send(HttpRequest.Builder request, BodyHandler<String> body)
      throws IOException, InterruptedException {
    HttpResponse<String> response = sendFollowingRedirects(request, body);
    if (registry.plain() && response.statusCode() == 400 && requiresTls()) {
      registry = new Registry(registry.host(), registry.path(), false);
      request.uri(URI.create(request.build().uri().toString().replaceFirst("^http:", "https:")));
      response = sendFollowingRedirects(request, body);
    }
    Optional<AuthChallenge> challenge =
        AuthChallenge.choose(response.headers().allValues("WWW-Authenticate"));
    // A storage server must not choose where the password is sent.
    if (response.statusCode() == 401 && challenge.isPresent() && sameHost(response.uri())) {
      header = authorization.answer(challenge.get(), repository);
      response = sendFollowingRedirects(request, body);
    }
    Retries.throwIfTransient(response, errors);
    return response;
  }

  /// Returns `response` if it has that status, and otherwise fails with the server's reason.
  HttpResponse<String> expect(int status, HttpResponse<String> response) throws IOException {
    int code = response.statusCode();
    if (code == status) {
      return response;
    }
    String reason = errors.reason(response.body());
    if ((code == 401 || code == 403) && sameHost(response.uri())) {
      throw new IOException(
          "%s/%s: access denied (HTTP %d) with %s%s; %slog in with: docker login %s"
              .formatted(
                  registry.host(),
                  repository,
                  code,
                  authorization.credentials(),
                  reason,
                  authorization.credentials().known()
                      ? "check the name and your permissions, or "
                      : "",
                  registry.host()));
    }
    throw new IOException(
        "%s %s: HTTP %d, expected %d%s"
            .formatted(
                response.request().method(),
                ErrorText.address(response.uri()),
                code,
                status,
                reason));
  }

  /// Sends a request and follows redirects, except from HTTPS to HTTP.
  private HttpResponse<String> sendFollowingRedirects(
      HttpRequest.Builder request, BodyHandler<String> body)
      throws IOException, InterruptedException {
    HttpRequest.Builder next = request.copy();
    for (int moves = 0; ; moves++) {
      HttpResponse<String> response = http.send(signed(next), body);
      Optional<String> location = response.headers().firstValue("Location");
      if (!REDIRECT_CODES.contains(response.statusCode())
          || location.isEmpty()
          || moves == MAX_REDIRECTS) {
        return response;
      }
      URI from = response.uri();
      URI to = from.resolve(location.get());
      if (from.getScheme().equals("https") && !"https".equals(to.getScheme())) {
        throw new IOException(
            "%s: refusing the redirect to %s, which does not use TLS"
                .formatted(ErrorText.address(from), ErrorText.address(to)));
      }
      next = next.copy().uri(to);
      if (response.statusCode() == 303 && !response.request().method().equals("HEAD")) {
        next.GET();
      }
    }
  }

  private HttpRequest signed(HttpRequest.Builder request) {
    long bytes = request.build().bodyPublisher().map(BodyPublisher::contentLength).orElse(0L);
    HttpRequest.Builder copy =
        request.copy().timeout(RESPONSE_TIMEOUT.plusSeconds(bytes / SLOWEST_UPLOAD));
    // Never send credentials to a redirect target on another host; its URL is already signed.
    if (!header.isEmpty() && sameHost(copy.build().uri())) {
      copy.setHeader("Authorization", header);
    }
    return copy.build();
  }

  /// Whether a registry that rejected plain HTTP expects HTTPS, as one behind a port forward on
  /// localhost may. Go servers and nginx both mention "HTTPS" in that error response.
  private boolean requiresTls() throws IOException, InterruptedException {
    return http.send(
            HttpRequest.newBuilder(registry.uri("")).timeout(RESPONSE_TIMEOUT).build(),
            BodyHandlers.ofString())
        .body()
        .contains("HTTPS");
  }

  private boolean sameHost(URI uri) {
    return origin(uri).equalsIgnoreCase(origin(registry.uri("")));
  }

  /// The host and port, with the default port filled in so that `host` equals `host:443`.
  static String origin(URI uri) {
    int standard = "https".equals(uri.getScheme()) ? 443 : 80;
    return "%s:%d".formatted(uri.getHost(), uri.getPort() < 0 ? standard : uri.getPort());
  }
}
