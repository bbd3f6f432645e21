package io.nodewright.oci.image;

import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Finds the manifests in a layout that any tool wrote, and verifies everything they refer to.
///
/// @param source the user's name for the layout, for error messages
record LayoutReader(String source, ImageLayout layout) {
  private static final int MAX_DEPTH = 8;
  private static final List<String> IMAGE_CONFIGS =
      List.of(MediaTypes.CONFIG, "application/vnd.docker.container.image.v1+json");

  /// A manifest, and its entry for an index.
  ///
  /// @param runnable false for an attestation or another artifact
  /// @param listed whether its own index names its platform
  record Found(ImageSet.Member member, ObjectNode entry, boolean runnable, boolean listed) {
    ImagePlatform platform() {
      return ImagePlatform.of(entry.path("platform"));
    }
  }

  /// The entries of `index.json`. An image that has several tags counts once.
  List<JsonNode> roots() throws IOException {
    Map<String, JsonNode> byDigest = new LinkedHashMap<>();
    for (JsonNode entry :
        ImageLayout.tree(layout.folder().resolve("index.json")).path("manifests")) {
      byDigest.putIfAbsent(entry.path("digest").asString(""), entry);
    }
    List<String> names =
        byDigest.values().stream()
            .map(LayoutReader::name)
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    if (names.size() > 1) {
      throw invalid(
          "has several images (%s); extract one with: skopeo copy --all oci:FOLDER:NAME oci:NEW"
              .formatted(String.join(", ", names)));
    }
    return List.copyOf(byDigest.values());
  }

  /// All manifests, including those of nested indexes.
  List<Found> manifests() throws IOException {
    List<Found> found = new ArrayList<>();
    List<JsonNode> roots = roots();
    boolean tagged = roots.stream().anyMatch(root -> !name(root).isEmpty());
    for (JsonNode root : roots) {
      List<Found> below = new ArrayList<>();
      collect(root, 0, below);
      // When skopeo overwrites a tag, the old image stays in index.json without a name.
      if (tagged && name(root).isEmpty() && below.stream().anyMatch(Found::runnable)) {
        throw invalid(
            "has an untagged image beside the tagged one; export into an empty directory");
      }
      found.addAll(below);
    }
    if (found.stream().noneMatch(each -> each.runnable() && each.platform().os().equals("linux"))) {
      throw invalid("has no Linux image; export one by its tag");
    }
    return found;
  }

  private static String name(JsonNode entry) {
    JsonNode annotations = entry.path("annotations");
    return annotations
        .path("io.containerd.image.name")
        .asString(annotations.path("org.opencontainers.image.ref.name").asString(""));
  }

  private void collect(JsonNode entry, int depth, List<Found> found) throws IOException {
    if (depth > MAX_DEPTH) {
      throw damaged("its indexes are nested too deeply");
    }
    JsonNode content = layout.read(verify(entry));
    if (content.has("manifests")) {
      for (JsonNode child : content.path("manifests")) {
        collect(child, depth + 1, found);
      }
    } else {
      found.add(manifest(entry, content, depth));
    }
  }

  private Found manifest(JsonNode original, JsonNode content, int depth) throws IOException {
    List<String> blobs = new ArrayList<>();
    for (JsonNode layer : content.path("layers")) {
      blobs.add(verify(layer));
    }
    blobs.add(verify(content.path("config")));
    Descriptor manifest =
        new Descriptor(
            content.path("mediaType").asString(MediaTypes.MANIFEST),
            original.path("digest").asString(""),
            original.path("size").asLong(0));
    ImagePlatform declared = ImagePlatform.of(original.path("platform"));
    boolean runnable =
        !declared.os().equals("unknown")
            && IMAGE_CONFIGS.contains(content.at("/config/mediaType").asString(""));
    // In index.json, an image's annotations are only its local names.
    ObjectNode entry =
        JsonMapper.shared()
            .valueToTree(depth == 0 && runnable ? manifest.document() : original.deepCopy());
    entry.put("mediaType", manifest.mediaType());
    // A runtime may choose an entry without a platform on any node, so artifacts get one too.
    ImagePlatform platform =
        runnable
            ? platform(declared, layout.read(blobs.getLast()), blobs.size() - 1)
            : new ImagePlatform("unknown", "unknown", "", "");
    entry.set("platform", platform.document());
    return new Found(
        new ImageSet.Member(layout, manifest, blobs),
        entry,
        runnable,
        depth == 1 && declared.equals(platform));
  }

  private ImagePlatform platform(ImagePlatform declared, JsonNode config, int layers)
      throws IOException {
    ImagePlatform actual = ImagePlatform.of(config);
    if (!actual.stated()) {
      throw damaged("an image's config has no os or architecture");
    }
    if (config.at("/rootfs/diff_ids").size() != layers) {
      throw damaged(
          "the manifest and the config of %s list different numbers of layers".formatted(actual));
    }
    if (!declared.stated()) {
      return actual;
    }
    if (!declared.os().equals(actual.os())
        || !declared.architecture().equals(actual.architecture())) {
      throw damaged("its index lists an image for %s as %s".formatted(actual, declared));
    }
    return actual.variant().isEmpty()
        ? declared
        : actual; // older builders omit the config's variant
  }

  /// Returns the descriptor's digest if the blob matches it.
  private String verify(JsonNode descriptor) throws IOException {
    String digest = descriptor.path("digest").asString("");
    if (!digest.matches("sha256:[0-9a-f]{64}")) {
      throw damaged("unsupported digest \"%s\"".formatted(digest));
    }
    Path file = layout.blob(digest);
    if (!Files.isRegularFile(file)) {
      ImagePlatform platform = ImagePlatform.of(descriptor.path("platform"));
      throw platform.stated()
          ? invalid(
              "lists %s but does not contain it; export all platforms with skopeo copy --all, or one with docker save --platform"
                  .formatted(platform))
          : damaged("blob %s is missing".formatted(digest));
    }
    if (Files.size(file) != descriptor.path("size").asLong(-1)
        || !LayerPacker.digest(file).equals(digest)) {
      throw damaged("blob %s does not match its digest or size".formatted(digest));
    }
    return digest;
  }

  private IOException damaged(String problem) {
    return invalid(problem + "; build or export the image again");
  }

  IOException invalid(String problem) {
    return new IOException(source + ": " + problem);
  }
}
