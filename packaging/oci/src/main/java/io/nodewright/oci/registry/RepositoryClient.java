package io.nodewright.oci.registry;

import io.nodewright.oci.image.MediaTypes;
import io.nodewright.oci.network.RegistryHttp;
import io.nodewright.oci.network.UnreachableServerException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/// A client for one repository of a registry.
///
/// jib-core 0.27 cannot replace this client. It returns only parsed manifests, which loses their
/// bytes and the `artifactType` of referrers; it hides the `OCI-Subject` header; and it allows
/// plain HTTP only together with unverified TLS.
final class RepositoryClient {

  /// The media types of an image, for one platform or several.
  static final List<String> IMAGES =
      List.of(
          MediaTypes.INDEX,
          MediaTypes.MANIFEST,
          MediaTypes.DOCKER_LIST,
          MediaTypes.DOCKER_MANIFEST);

  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(10);

  /// In bytes per second. An upload's timeout is long enough to finish at this rate.
  private static final long SLOWEST_UPLOAD = 50_000;

  private static final int UPLOAD_ATTEMPTS = 4;
  private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);

  private static final int MAX_ERROR_CHARS = 500;
  private static final int MAX_REDIRECTS = 5;
  private static final Set<Integer> REDIRECT_CODES = Set.of(301, 302, 303, 307, 308);

  private final RegistryHttp http;
  private final String repository;

  private final Authorization authorization;
  private Registry registry;
  private String header = "";

  RepositoryClient(
      Registry registry, String name, Credentials credentials, Map<String, String> environment) {
    this.registry = registry;
    this.http = new RegistryHttp(registry.host(), environment);
    this.repository = registry.repository(name);
    this.authorization = new Authorization(credentials, http);
  }

  boolean has(String digest) throws IOException {
    HttpResponse<String> response =
        send(request("blobs/" + digest).method("HEAD", BodyPublishers.noBody()));
    return response.statusCode() == 200;
  }

  void upload(String digest, Path file) throws IOException {
    upload(digest, BodyPublishers.ofFile(file));
  }

  void upload(String digest, byte[] content) throws IOException {
    upload(digest, BodyPublishers.ofByteArray(content));
  }

  /// Stores a manifest under a tag or its digest.
  ///
  /// @return whether the registry's referrers API now links the manifest to its `subject` image
  boolean putManifest(String reference, String mediaType, byte[] content) throws IOException {
    HttpResponse<String> response =
        send(
            request("manifests/" + reference)
                .header("Content-Type", mediaType)
                .PUT(BodyPublishers.ofByteArray(content)));
    expect(response, 201);
    return response.headers().firstValue("OCI-Subject").isPresent();
  }

  /// Fetches a manifest; empty if it does not exist.
  ///
  /// @param reference a tag or a digest
  /// @param mediaTypes for the `Accept` header
  Optional<StoredManifest> manifest(String reference, List<String> mediaTypes) throws IOException {
    HttpResponse<String> response =
        send(
            request("manifests/" + reference)
                .header("Accept", String.join(", ", mediaTypes))
                .GET());
    if (response.statusCode() == 404) {
      return Optional.empty();
    }
    expect(response, 200);
    String type = response.headers().firstValue("Content-Type").orElse("");
    return Optional.of(
        new StoredManifest(
            type.replaceAll(";.*", "").strip(), response.body().getBytes(StandardCharsets.UTF_8)));
  }

  void download(String digest, Path file) throws IOException {
    HttpResponse<String> response =
        send(
            request("blobs/" + digest).GET(),
            answer ->
                answer.statusCode() == 200
                    ? BodySubscribers.mapping(BodySubscribers.ofFile(file), Path::toString)
                    : BodySubscribers.ofString(StandardCharsets.UTF_8));
    expect(response, 200);
  }

  /// Uploads a blob, starting over after a broken connection or a transient HTTP error.
  private void upload(String digest, BodyPublisher content) throws IOException {
    for (int attempt = 1; ; attempt++) {
      HttpResponse<String> begun = send(request("blobs/uploads/").POST(BodyPublishers.noBody()));
      expect(begun, 202);
      HttpRequest.Builder put =
          HttpRequest.newBuilder(uploadAddress(begun, digest))
              .header("Content-Type", "application/octet-stream")
              .PUT(content);
      HttpResponse<String> response = null;
      try {
        response = send(put);
      } catch (UnreachableServerException e) {
        throw e;
      } catch (IOException e) {
        if (attempt == UPLOAD_ATTEMPTS || Thread.currentThread().isInterrupted()) {
          throw new IOException(
              "%s: uploading blob %s failed %d times: %s"
                  .formatted(registry.host(), digest, attempt, e.getMessage()),
              e);
        }
      }
      if (response != null
          && (attempt == UPLOAD_ATTEMPTS || !TRANSIENT.contains(response.statusCode()))) {
        expect(response, 201);
        return;
      }
      LockSupport.parkNanos(Duration.ofMillis(250L << attempt).toNanos());
    }
  }

  private static URI uploadAddress(HttpResponse<String> begun, String digest) throws IOException {
    URI location =
        begun
            .uri()
            .resolve(
                begun
                    .headers()
                    .firstValue("Location")
                    .orElseThrow(
                        () ->
                            new IOException(
                                begun.uri() + ": the response has no upload location")));
    return URI.create(location + (location.getRawQuery() == null ? "?" : "&") + "digest=" + digest);
  }

  private HttpRequest.Builder request(String rest) {
    return HttpRequest.newBuilder(registry.uri(repository + "/" + rest));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
    return send(request, BodyHandlers.ofString());
  }

  /// Sends a request, and repeats it with credentials if the registry answers 401.
  private HttpResponse<String> send(HttpRequest.Builder request, BodyHandler<String> body)
      throws IOException {
    try {
      HttpResponse<String> response = sendFollowingRedirects(request, body);
      if (registry.plain() && response.statusCode() == 400 && requiresTls()) {
        registry = new Registry(registry.host(), registry.path(), false);
        response =
            sendFollowingRedirects(
                request.uri(
                    URI.create(request.build().uri().toString().replaceFirst("^http:", "https:"))),
                body);
      }
      if (response.statusCode() != 401) {
        return response;
      }
      AuthChallenge challenge =
          AuthChallenge.parse(response.headers().firstValue("WWW-Authenticate").orElse(""));
      header = authorization.answer(challenge, repository);
      HttpResponse<String> again = sendFollowingRedirects(request, body);
      if (again.statusCode() == 401 || again.statusCode() == 403) {
        throw new IOException(
            "%s/%s: access denied (HTTP %d) with %s; log in with: docker login %s"
                .formatted(
                    registry.host(),
                    repository,
                    again.statusCode(),
                    authorization.credentials(),
                    registry.host()));
      }
      return again;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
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
            "%s: refusing the redirect to %s, which does not use TLS".formatted(from, to));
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

  private static void expect(HttpResponse<String> response, int status) throws IOException {
    if (response.statusCode() != status) {
      String body = response.body();
      throw new IOException(
          "%s %s: HTTP %d, expected %d: %s"
              .formatted(
                  response.request().method(),
                  response.uri(),
                  response.statusCode(),
                  status,
                  body.substring(0, Math.min(body.length(), MAX_ERROR_CHARS)).strip()));
    }
  }
}
