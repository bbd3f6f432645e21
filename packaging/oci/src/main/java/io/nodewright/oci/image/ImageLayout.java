package io.nodewright.oci.image;

import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.oci.layer.PackedLayer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A directory in the OCI image layout: `oci-layout`, `index.json` and `blobs/sha256/…`. Most
/// methods require it to contain exactly one image. Architectures have their OCI names, such as
/// `amd64`.
public record ImageLayout(Path folder) {
  private static final JsonMapper JSON = new JsonMapper();

  /// Writes an image into `folder`, which must not already contain one.
  ///
  /// @param name the image's name and tag, as in `nodewright/agent:0.21.0`
  /// @param layers base layer first; their files are copied
  public static ImageLayout write(
      Path folder, String name, String architecture, ImageConfig config, List<PackedLayer> layers)
      throws IOException {
    ImageLayout layout = new ImageLayout(folder);
    Files.createDirectories(folder.resolve("blobs/sha256"));
    for (PackedLayer layer : layers) {
      Files.copy(layer.file(), layout.blob(layer.digest()), StandardCopyOption.REPLACE_EXISTING);
    }
    Descriptor configuration = layout.put(MediaTypes.CONFIG, config.document(architecture, layers));
    Descriptor manifest =
        layout.put(MediaTypes.MANIFEST, manifest(configuration, layers, config.labels()));
    return layout.writeIndex(name, architecture, manifest);
  }

  /// Writes an `index.json` whose only image is `manifest`. Its blobs must already be in the
  /// layout.
  public ImageLayout writeIndex(String name, String architecture, Descriptor manifest)
      throws IOException {
    Files.writeString(folder.resolve("oci-layout"), "{\"imageLayoutVersion\":\"1.0.0\"}");
    JSON.writeValue(folder.resolve("index.json").toFile(), index(name, architecture, manifest));
    return this;
  }

  /// Writes a new image that adds a layer to this one.
  ///
  /// @param target a directory that does not contain an image yet
  /// @param architecture selects the base image if this layout has several
  /// @param labels added to the base image's labels
  /// @throws IOException if this layout has no image for that architecture
  public ImageLayout extended(
      Path target, String name, String architecture, Map<String, String> labels, PackedLayer layer)
      throws IOException {
    return new SingleArchitectureImage(this, architecture).write(target, name, labels, layer);
  }

  /// The layer files of the image for that architecture, base layer first.
  ///
  /// @throws IOException if this layout has no such image
  public List<Path> layerFiles(String architecture) throws IOException {
    return new SingleArchitectureImage(this, architecture).layers();
  }

  public boolean supports(String architecture) throws IOException {
    return new SingleArchitectureImage(this, architecture).find().isPresent();
  }

  /// The image's manifest.
  ///
  /// @throws IOException unless the layout contains exactly one image
  public Descriptor manifest() throws IOException {
    JsonNode entry = entry();
    return new Descriptor(
        entry.path("mediaType").asString(""),
        entry.path("digest").asString(""),
        entry.path("size").asLong());
  }

  /// The image's name and tag, as in `nodewright/agent:0.21.0`.
  public String name() throws IOException {
    return entry().path("annotations").path("io.containerd.image.name").asString("");
  }

  public String architecture() throws IOException {
    return entry().path("platform").path("architecture").asString("");
  }

  public Descriptor config() throws IOException {
    return descriptor(read(manifest().digest()).path("config"));
  }

  /// The descriptors of the image's layers, base layer first.
  public List<Descriptor> layers() throws IOException {
    List<Descriptor> layers = new ArrayList<>();
    read(manifest().digest()).path("layers").forEach(layer -> layers.add(descriptor(layer)));
    return layers;
  }

  /// The path of a blob. Rejects malformed digests.
  public Path blob(String digest) {
    if (!digest.matches("[a-z0-9]+:[0-9a-f]+")) {
      throw new UncheckedIOException(
          new IOException(folder + ": invalid digest \"" + digest + "\""));
    }
    return folder.resolve("blobs").resolve(digest.replace(':', '/'));
  }

  private JsonNode entry() throws IOException {
    JsonNode manifests = tree(folder.resolve("index.json")).path("manifests");
    if (manifests.size() != 1) {
      throw new IOException(folder + ": has " + manifests.size() + " images; expected one");
    }
    return manifests.get(0);
  }

  JsonNode read(String digest) throws IOException {
    return tree(blob(digest));
  }

  static JsonNode tree(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return JSON.readTree(in);
    } catch (JacksonException e) {
      throw new IOException(file + ": invalid JSON: " + e.getOriginalMessage(), e);
    }
  }

  Descriptor put(String mediaType, Map<String, Object> document) throws IOException {
    byte[] content = JSON.writeValueAsBytes(document);
    String digest = LayerPacker.digest(content);
    Files.write(blob(digest), content);
    return new Descriptor(mediaType, digest, content.length);
  }

  private static Map<String, Object> manifest(
      Descriptor config, List<PackedLayer> layers, Map<String, String> annotations) {
    SequencedMap<String, Object> manifest = new LinkedHashMap<>();
    manifest.put("schemaVersion", 2);
    manifest.put("mediaType", MediaTypes.MANIFEST);
    manifest.put("config", config.document());
    manifest.put(
        "layers",
        layers.stream()
            .map(layer -> new Descriptor(MediaTypes.LAYER, layer.digest(), layer.size()).document())
            .toList());
    manifest.put("annotations", annotations);
    return manifest;
  }

  private static Map<String, Object> index(String name, String architecture, Descriptor manifest) {
    Map<String, Object> entry = manifest.document();
    SequencedMap<String, Object> platform = new LinkedHashMap<>();
    platform.put("architecture", architecture);
    platform.put("os", "linux");
    entry.put("platform", platform);
    SequencedMap<String, Object> annotations = new LinkedHashMap<>();
    annotations.put("io.containerd.image.name", name);
    annotations.put("org.opencontainers.image.ref.name", name.substring(name.lastIndexOf(':') + 1));
    entry.put("annotations", annotations);
    SequencedMap<String, Object> index = new LinkedHashMap<>();
    index.put("schemaVersion", 2);
    index.put("mediaType", MediaTypes.INDEX);
    index.put("manifests", List.of(entry));
    return index;
  }

  private static Descriptor descriptor(JsonNode node) {
    return new Descriptor(
        node.path("mediaType").asString(""),
        node.path("digest").asString(""),
        node.path("size").asLong());
  }
}
