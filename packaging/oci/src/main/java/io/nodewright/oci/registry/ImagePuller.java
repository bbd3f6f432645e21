package io.nodewright.oci.registry;

import io.nodewright.oci.image.Descriptor;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.image.MediaTypes;
import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Pulls one image from a registry.
public final class ImagePuller {
  private static final JsonMapper JSON = new JsonMapper();
  private static final List<String> LISTS = List.of(MediaTypes.INDEX, MediaTypes.DOCKER_LIST);

  private final ImageReference image;
  private final RepositoryClient client;

  /// @param plain whether to use HTTP instead of HTTPS; implied for localhost
  /// @throws IllegalArgumentException if the image's registry is invalid
  public ImagePuller(ImageReference image, boolean plain, Credentials credentials) {
    this.image = image;
    this.client =
        new RepositoryClient(
            Registry.parse(image.registry(), plain),
            image.name(),
            credentials,
            Access.PULL,
            System.getenv());
  }

  /// Downloads the image and verifies its digests.
  ///
  /// @param folder an empty directory
  /// @param architecture selects one image of a multi-architecture index, such as `amd64`
  /// @throws IOException if the image does not exist or cannot be downloaded
  public ImageLayout into(Path folder, String architecture) throws IOException {
    ImageLayout layout = new ImageLayout(folder);
    Files.createDirectories(folder.resolve("blobs/sha256"));
    StoredManifest manifest = manifest(image.reference());
    if (LISTS.contains(manifest.mediaType())) {
      manifest = manifest(digestFor(architecture, JSON.readTree(manifest.content())));
    }
    JsonNode content = JSON.readTree(manifest.content());
    if (!content.path("layers").isArray()) {
      throw new IOException(
          "%s: not an image (media type %s)".formatted(image, manifest.mediaType()));
    }
    Files.write(layout.blob(manifest.digest()), manifest.content());
    fetch(layout, content.path("config"));
    for (JsonNode layer : content.path("layers")) {
      fetch(layout, layer);
    }
    return layout.writeIndex(
        image.toString(),
        architecture,
        new Descriptor(manifest.mediaType(), manifest.digest(), manifest.content().length));
  }

  private StoredManifest manifest(String reference) throws IOException {
    StoredManifest found =
        client
            .manifest(reference, RepositoryClient.IMAGES)
            .orElseThrow(() -> new IOException(image + ": image not found in the registry"));
    if (reference.startsWith("sha256:") && !reference.equals(found.digest())) {
      throw new IOException("%s: digest mismatch: received %s".formatted(image, found.digest()));
    }
    return found;
  }

  private String digestFor(String architecture, JsonNode list) throws IOException {
    for (JsonNode entry : list.path("manifests")) {
      JsonNode platform = entry.path("platform");
      if (platform.path("architecture").asString("").equals(architecture)
          && platform.path("os").asString("").equals("linux")) {
        return entry.path("digest").asString("");
      }
    }
    throw new IOException("%s: has no image for linux/%s".formatted(image, architecture));
  }

  private void fetch(ImageLayout layout, JsonNode blob) throws IOException {
    String digest = blob.path("digest").asString("");
    if (!digest.matches("sha256:[0-9a-f]{64}")) {
      throw new IOException("%s: unsupported blob digest \"%s\"".formatted(image, digest));
    }
    Path file = layout.blob(digest);
    if (Files.exists(file)) {
      return; // an image may contain the same layer twice
    }
    client.download(digest, file);
    String came = LayerPacker.digest(file);
    if (!came.equals(digest)) {
      throw new IOException(
          "%s: digest mismatch: expected %s, received %s".formatted(image, digest, came));
    }
  }
}
