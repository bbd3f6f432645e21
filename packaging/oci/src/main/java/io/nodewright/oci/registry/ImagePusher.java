package io.nodewright.oci.registry;

import io.nodewright.oci.image.Descriptor;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.image.ImageSet;
import io.nodewright.oci.image.MediaTypes;
import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Pushes a single-architecture or multi-architecture image to a registry.
public final class ImagePusher {
  private static final JsonMapper JSON = new JsonMapper();
  private static final byte[] NOTHING = "{}".getBytes(StandardCharsets.UTF_8);

  private final RepositoryClient client;
  private int uploads;

  /// @param name the image name, which is appended to the registry's path
  public ImagePusher(Registry registry, String name, Credentials credentials) {
    this.client = new RepositoryClient(registry, name, credentials, Access.PUSH, System.getenv());
  }

  /// The number of blobs uploaded, not counting those that the registry already had.
  public int uploads() {
    return uploads;
  }

  /// The digest that `tag` has in the registry; empty if the tag does not exist.
  public Optional<String> published(String tag) throws IOException {
    return client.manifestBeforePush(tag, RepositoryClient.IMAGES).map(StoredManifest::digest);
  }

  /// Fails unless the login may push, which only an upload shows. It sends an SBOM's empty config.
  public void requireAccess() throws IOException {
    byte[] empty = {'{', '}'};
    client.upload(LayerPacker.digest(empty), empty);
  }

  /// Pushes the images under one tag, as an index if there are several.
  ///
  /// @return the digest that the tag points to
  public String images(List<ImageLayout> images, String tag) throws IOException {
    ImageSet set = ImageSet.of(images);
    push(set, tag);
    return set.digest();
  }

  /// Uploads what the registry lacks. The tag is written last, so a failed push leaves it
  /// unchanged.
  public void push(ImageSet images, String tag) throws IOException {
    for (ImageSet.Member member : images.members()) {
      blobs(member);
      Descriptor manifest = member.manifest();
      client.putManifest(manifest.digest(), manifest.mediaType(), member.content());
    }
    client.putManifest(tag, images.mediaType(), images.content());
  }

  /// Pushes an SBOM as an OCI artifact that refers to the image.
  ///
  /// @param components the CycloneDX file
  public void attachSbom(ImageLayout image, Path components) throws IOException {
    byte[] list = Files.readAllBytes(components);
    blob(LayerPacker.digest(list), list);
    blob(LayerPacker.digest(NOTHING), NOTHING);
    SequencedMap<String, Object> manifest = new LinkedHashMap<>();
    manifest.put("schemaVersion", 2);
    manifest.put("mediaType", MediaTypes.MANIFEST);
    manifest.put("artifactType", MediaTypes.SBOM);
    manifest.put(
        "config",
        new Descriptor(MediaTypes.EMPTY, LayerPacker.digest(NOTHING), NOTHING.length).document());
    manifest.put(
        "layers",
        List.of(new Descriptor(MediaTypes.SBOM, LayerPacker.digest(list), list.length).document()));
    manifest.put("subject", image.manifest().document());
    byte[] content = JSON.writeValueAsBytes(manifest);
    String digest = LayerPacker.digest(content);
    if (!client.putReferrer(content)) {
      Map<String, Object> entry =
          new Descriptor(MediaTypes.MANIFEST, digest, content.length).document();
      entry.put("artifactType", MediaTypes.SBOM);
      addToReferrersTag(image.manifest().digest(), entry, digest);
    }
  }

  /// Links an artifact to its image on a registry without the OCI referrers API. Adds `entry` to an
  /// index whose tag is the image's digest, `subject`.
  private void addToReferrersTag(String subject, Map<String, Object> entry, String digest)
      throws IOException {
    String tag = subject.replace(':', '-');
    List<Object> entries = new ArrayList<>();
    Optional<StoredManifest> before = client.manifestBeforePush(tag, List.of(MediaTypes.INDEX));
    if (before.isPresent()) {
      for (JsonNode one : JSON.readTree(before.get().content()).path("manifests")) {
        if (one.path("digest").asString("").equals(digest)) {
          return;
        }
        entries.add(one);
      }
    }
    entries.add(entry);
    client.putManifest(tag, MediaTypes.INDEX, ImageSet.index(entries));
  }

  private void blobs(ImageSet.Member member) throws IOException {
    for (String digest : member.blobs()) {
      if (!client.has(digest)) {
        client.upload(digest, member.layout().blob(digest));
        uploads++;
      }
    }
  }

  private void blob(String digest, byte[] content) throws IOException {
    if (!client.has(digest)) {
      client.upload(digest, content);
      uploads++;
    }
  }
}
