package io.nodewright.packages.image;

import io.nodewright.oci.image.ImageArchive;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.FixedTime;
import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.oci.layer.PackedLayer;
import io.nodewright.packages.ConfinedTree;
import io.nodewright.packages.PackageFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Builds the image of a package.
public record PackageImage(PackageFolder source, BaseLayers base, String name) {

  /// The default image name: the package's name, tagged with its version.
  public static String nameOf(PackageFolder source) {
    return source.config().name().toLowerCase(Locale.ROOT) + ":" + tagOf(source);
  }

  /// The package version as a tag, with `+` replaced because tags cannot contain it.
  public static String tagOf(PackageFolder source) {
    return source.version().replace('+', '-');
  }

  /// Builds the image as an OCI layout.
  ///
  /// @param target a directory that is missing or empty
  /// @param work an empty scratch directory
  /// @throws IOException if the base image is unsuitable or the target is not empty
  public ImageLayout layout(Path target, Path work) throws IOException {
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS) && !empty(target)) {
      throw new IOException(target + ": already exists; remove it or choose another path");
    }
    base.requireShell();
    Path root = Files.createTempDirectory(work, "layer");
    source.contents().copyTo(new ConfinedTree(root), BaseLayers.PACKAGE);
    PackedLayer layer = LayerPacker.pack("package", root, _ -> true, work.resolve("layer.tar.gz"));
    return base.layout().extended(target, name, base.architecture(), labels(), layer);
  }

  public ImageLayout archive(Path target, Path work) throws IOException {
    ImageLayout layout = layout(work.resolve("layout"), work);
    ImageArchive.write(layout, target);
    return layout;
  }

  private Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    labels.put("org.opencontainers.image.title", source.config().name());
    labels.put("org.opencontainers.image.version", source.config().version());
    labels.put("org.opencontainers.image.created", FixedTime.AT.toString());
    return labels;
  }

  private static boolean empty(Path folder) throws IOException {
    try (var entries = Files.list(folder)) {
      return entries.findAny().isEmpty();
    }
  }
}
