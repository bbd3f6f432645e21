package io.nodewright.oci.image;

import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Everything that one tag will refer to: at most one verified image per platform, and any
/// attestations. A single image or a complete index keeps its digest; otherwise a new index is
/// made.
public final class ImageSet {
  private final List<Member> members;
  private final String mediaType;
  private final byte[] content;

  /// A manifest, with the digests of its layers and config.
  public record Member(ImageLayout layout, Descriptor manifest, List<String> blobs) {
    public Member {
      blobs = List.copyOf(blobs);
    }

    public byte[] content() throws IOException {
      return Files.readAllBytes(layout.blob(manifest.digest()));
    }
  }

  private ImageSet(List<LayoutReader> readers) throws IOException {
    List<LayoutReader.Found> found = onePerPlatform(readers);
    members = found.stream().map(LayoutReader.Found::member).toList();
    List<JsonNode> roots = readers.getFirst().roots();
    if (readers.size() == 1
        && roots.size() == 1
        && found.stream().allMatch(LayoutReader.Found::listed)) {
      content =
          Files.readAllBytes(
              readers.getFirst().layout().blob(roots.getFirst().path("digest").asString("")));
      mediaType =
          JsonMapper.shared().readTree(content).path("mediaType").asString(MediaTypes.INDEX);
    } else if (members.size() == 1) {
      content = members.getFirst().content();
      mediaType = members.getFirst().manifest().mediaType();
    } else {
      content = index(found.stream().map(LayoutReader.Found::entry).toList());
      mediaType = MediaTypes.INDEX;
    }
  }

  /// Combines one or more layouts.
  ///
  /// @throws IOException if one is incomplete or damaged, or two images have the same platform
  public static ImageSet of(List<ImageLayout> layouts) throws IOException {
    return new ImageSet(
        layouts.stream().map(each -> new LayoutReader(each.folder().toString(), each)).toList());
  }

  /// Like [#of], for layouts or archives.
  ///
  /// @param work the directory below which archives are extracted
  public static ImageSet read(List<Path> sources, Path work) throws IOException {
    List<LayoutReader> readers = new ArrayList<>();
    for (Path source : sources) {
      if (Files.notExists(source)) {
        throw new IOException(source + ": no such file or directory");
      }
      readers.add(
          new LayoutReader(
              source.toString(),
              new ImageSource(source).layout(Files.createTempDirectory(work, "image"))));
    }
    return new ImageSet(readers);
  }

  /// Serializes an OCI index of these descriptors.
  public static byte[] index(List<?> entries) {
    ObjectNode index = JsonMapper.shared().createObjectNode();
    index.put("schemaVersion", 2).put("mediaType", MediaTypes.INDEX).putPOJO("manifests", entries);
    return JsonMapper.shared().writeValueAsBytes(index);
  }

  public List<Member> members() {
    return members;
  }

  /// The manifest or index that the tag points to.
  public byte[] content() {
    return content.clone();
  }

  public String mediaType() {
    return mediaType;
  }

  public String digest() {
    return LayerPacker.digest(content);
  }

  /// Sorts the manifests, so that the digest does not depend on the order of the sources.
  private static List<LayoutReader.Found> onePerPlatform(List<LayoutReader> readers)
      throws IOException {
    Map<String, LayoutReader.Found> images = new TreeMap<>();
    Map<String, LayoutReader.Found> artifacts = new TreeMap<>();
    for (LayoutReader reader : readers) {
      for (LayoutReader.Found each : reader.manifests()) {
        if (!each.runnable()) {
          artifacts.put(each.member().manifest().digest(), each);
        } else if (images.put(each.platform().toString(), each) != null) {
          throw reader.invalid(
              "a second image for %s; pass one per platform".formatted(each.platform()));
        }
      }
    }
    return Stream.concat(images.values().stream(), artifacts.values().stream()).toList();
  }
}
