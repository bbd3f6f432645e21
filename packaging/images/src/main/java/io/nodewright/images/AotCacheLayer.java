package io.nodewright.images;

import io.nodewright.images.process.Folders;
import io.nodewright.images.program.ImageContents;
import io.nodewright.oci.layer.FixedTime;
import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.oci.layer.PackedLayer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// Builds the top layer of an image, which holds the JVM's ahead-of-time (AOT) cache. The cache has
/// its own layer because each training run produces different bytes. To make a rebuild give the
/// same image, the cache is reused while the lower layers and JVM flags are unchanged.
///
/// @param keep the directory in which AOT caches are kept between builds
record AotCacheLayer(Path keep, ImageContents files, Path work) {

  PackedLayer of(List<PackedLayer> below) throws IOException {
    Path kept = kept(below);
    if (!Files.exists(kept)) {
      make(kept);
    }
    Files.createDirectories(files.cache().getParent());
    Files.copy(kept, files.cache(), StandardCopyOption.REPLACE_EXISTING);
    FixedTime.stamp(files.root().resolve(ImageContents.CACHE));
    return LayerPacker.pack(
        "AOT cache",
        files.root(),
        path -> path.startsWith(ImageContents.CACHE),
        work.resolve("cache.tar.gz"));
  }

  private void make(Path kept) throws IOException {
    Path made = work.resolve("trained.aot");
    files.train(made);
    Files.createDirectories(kept.getParent());
    try (DirectoryStream<Path> older =
        Files.newDirectoryStream(kept.getParent(), files.program().name() + "-*.aot")) {
      for (Path one : older) {
        Folders.remove(one);
      }
    }
    Files.move(made, kept, StandardCopyOption.REPLACE_EXISTING);
    kept.toFile().setReadable(true, false);
  }

  private Path kept(List<PackedLayer> below) {
    StringBuilder all = new StringBuilder();
    below.forEach(layer -> all.append(layer.contentDigest()).append('\n'));
    all.append(files.program().flags());
    String key =
        LayerPacker.digest(all.toString().getBytes(StandardCharsets.UTF_8))
            .substring("sha256:".length(), "sha256:".length() + 16);
    return keep.resolve("start-caches").resolve(files.program().name() + "-" + key + ".aot");
  }
}
