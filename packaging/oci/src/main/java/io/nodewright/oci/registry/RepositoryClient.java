package io.nodewright.oci.registry;

import io.nodewright.oci.image.MediaTypes;
import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The operations on one repository of a registry. Each is repeated after a transient failure.
final class RepositoryClient {

  /// The media types of an image, for one platform or several.
  static final List<String> IMAGES =
      List.of(
          MediaTypes.INDEX,
          MediaTypes.MANIFEST,
          MediaTypes.DOCKER_LIST,
          MediaTypes.DOCKER_MANIFEST);

  private static final String DIGEST_HEADER = "Docker-Content-Digest";

  private final RegistrySession session;

  RepositoryClient(
      Registry registry,
      String name,
      Credentials credentials,
      Access access,
      Map<String, String> environment) {
    this.session = new RegistrySession(registry, name, credentials, access, environment);
  }

  /// Whether the blob exists. A refusal counts as no: a HEAD response has no body, so only the
  /// upload can report the reason.
  boolean has(String digest) throws IOException {
    return Retries.DEFAULT
            .run(() -> session.send(session.request("blobs/" + digest).HEAD()))
            .statusCode()
        == 200;
  }

  void upload(String digest, Path file) throws IOException {
    upload(digest, BodyPublishers.ofFile(file));
  }

  void upload(String digest, byte[] content) throws IOException {
    upload(digest, BodyPublishers.ofByteArray(content));
  }

  /// Each attempt starts a new upload, because a failed one may have stored part of the blob.
  private void upload(String digest, BodyPublisher content) throws IOException {
    Retries.DEFAULT.run(
        () -> {
          HttpResponse<String> begun =
              session.expect(
                  202,
                  session.send(session.request("blobs/uploads/").POST(BodyPublishers.noBody())));
          HttpRequest.Builder put =
              HttpRequest.newBuilder(uploadAddress(begun, digest))
                  .header("Content-Type", "application/octet-stream")
                  .PUT(content);
          return session.expect(201, session.send(put));
        });
  }

  /// Stores a manifest under a tag or its digest, unless it is already there. An immutable tag
  /// refuses even an identical manifest, which an attempt whose response was lost may have stored.
  void putManifest(String reference, String mediaType, byte[] content) throws IOException {
    Retries.DEFAULT.run(
        () -> {
          HttpResponse<String> existing = session.send(manifestRequest(reference, IMAGES).HEAD());
          if (existing.statusCode() == 200
              && existing.headers().firstValue(DIGEST_HEADER).isEmpty()) {
            existing = session.send(manifestRequest(reference, IMAGES));
          }
          String digest =
              existing.headers().firstValue(DIGEST_HEADER).orElse(stored(existing).digest());
          return existing.statusCode() == 200 && digest.equals(LayerPacker.digest(content))
              ? existing
              : put(reference, mediaType, content);
        });
  }

  /// Stores a manifest that has a `subject` under its digest.
  ///
  /// @return whether the registry's referrers API now links it to that image
  boolean putReferrer(byte[] content) throws IOException {
    return Retries.DEFAULT
        .run(() -> put(LayerPacker.digest(content), MediaTypes.MANIFEST, content))
        .headers()
        .firstValue("OCI-Subject")
        .isPresent();
  }

  /// Fetches a manifest; empty if it does not exist.
  ///
  /// @param reference a tag or a digest
  /// @param mediaTypes for the `Accept` header
  Optional<StoredManifest> manifest(String reference, List<String> mediaTypes) throws IOException {
    return find(reference, mediaTypes, List.of(404));
  }

  /// Artifactory answers 403 for a missing tag. If access is really denied, the push reports it.
  Optional<StoredManifest> manifestBeforePush(String tag, List<String> mediaTypes)
      throws IOException {
    return find(tag, mediaTypes, List.of(403, 404));
  }

  private Optional<StoredManifest> find(
      String reference, List<String> mediaTypes, List<Integer> missing) throws IOException {
    HttpResponse<String> response =
        Retries.DEFAULT.run(() -> session.send(manifestRequest(reference, mediaTypes)));
    return missing.contains(response.statusCode())
        ? Optional.empty()
        : Optional.of(stored(session.expect(200, response)));
  }

  void download(String digest, Path file) throws IOException {
    BodyHandler<String> toFile =
        answer ->
            answer.statusCode() == 200
                ? BodySubscribers.mapping(BodySubscribers.ofFile(file), Path::toString)
                : BodySubscribers.ofString(StandardCharsets.UTF_8);
    session.expect(
        200, Retries.DEFAULT.run(() -> session.send(session.request("blobs/" + digest), toFile)));
  }

  private HttpResponse<String> put(String reference, String mediaType, byte[] content)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        session.request("manifests/" + reference).header("Content-Type", mediaType);
    return session.expect(201, session.send(request.PUT(BodyPublishers.ofByteArray(content))));
  }

  private HttpRequest.Builder manifestRequest(String reference, List<String> mediaTypes) {
    return session
        .request("manifests/" + reference)
        .header("Accept", String.join(", ", mediaTypes));
  }

  private static StoredManifest stored(HttpResponse<String> response) {
    String type = response.headers().firstValue("Content-Type").orElse("");
    return new StoredManifest(
        type.replaceAll(";.*", "").strip(), response.body().getBytes(StandardCharsets.UTF_8));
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
}
