package io.nodewright.packages.image;

import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.TarReader;
import io.nodewright.packages.ConfinedTree;
import io.nodewright.packages.PackageContents;
import io.nodewright.packages.PackageFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/// A base image on disk, for one architecture. It may contain a parent package, whose files the new
/// package inherits.
///
/// @param name the image as the user named it
public record BaseLayers(String name, ImageLayout layout, String architecture) {

  static final String PACKAGE = "skyhook-package";
  private static final String WHITEOUT = ".wh.";
  private static final String OPAQUE = ".wh..wh..opq";

  /// The package as a node will see it: the files of `folder` on top of the parent package.
  ///
  /// @return `folder` itself if there is no parent package
  public Path merge(Path folder, Path work) throws IOException {
    ConfinedTree tree = new ConfinedTree(Files.createTempDirectory(work, "merged"));
    Path merged = tree.resolve(PACKAGE);
    for (Path layer : layout.layerFiles(architecture)) {
      // Apply a layer's whiteouts (deletions) first, so that they cannot delete its own files.
      if (Files.exists(merged)) {
        TarReader.eachInLayer(layer, (entry, _) -> applyWhiteout(tree, Path.of(entry.path())));
      }
      TarReader.eachInLayer(layer, (entry, content) -> extract(tree, entry, content));
    }
    if (!Files.exists(merged)) {
      return folder;
    }
    new PackageContents(PackageFolder.directoryOf(folder)).copyTo(tree, PACKAGE);
    return merged;
  }

  /// Rejects a base image without `sh`, `mkdir` and `cp`, which nodes need to copy the package.
  void requireShell() throws IOException {
    Set<String> paths = new HashSet<>();
    for (Path layer : layout.layerFiles(architecture)) {
      if (!TarReader.eachInLayer(layer, (entry, _) -> paths.add(entry.path()))) {
        return; // a zstd layer cannot be inspected
      }
    }
    for (String program : List.of("sh", "mkdir", "cp")) {
      if (!paths.contains("bin/" + program) && !paths.contains("usr/bin/" + program)) {
        throw new IOException(
            "%s: has no /bin/%s, which nodes need to copy the package; use a base such as busybox"
                .formatted(name, program));
      }
    }
  }

  private static void applyWhiteout(ConfinedTree tree, Path path) throws IOException {
    String file = String.valueOf(path.getFileName());
    if (file.startsWith(WHITEOUT)) {
      Path removed =
          path.resolveSibling(file.equals(OPAQUE) ? "." : file.substring(WHITEOUT.length()));
      if (removed.normalize().startsWith(PACKAGE)) {
        tree.clear(removed.toString());
      }
    }
  }

  private static void extract(ConfinedTree tree, TarReader.Entry entry, InputStream content)
      throws IOException {
    String path = entry.path();
    if (!path.startsWith(PACKAGE + "/") || path.contains("/" + WHITEOUT)) {
      return;
    }
    TarArchiveEntry header = entry.header();
    if (header.isDirectory()) {
      tree.directory(path, header.getMode());
    } else if (header.isSymbolicLink()) {
      Files.createSymbolicLink(tree.clear(path), Path.of(header.getLinkName()));
    } else if (header.isLink()) {
      tree.copy(tree.resolve(TarReader.normalize(header.getLinkName())), path);
    } else {
      tree.file(path, header.getMode(), content);
    }
  }
}
