package io.nodewright.oci.image;

import io.nodewright.oci.layer.TarReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/// A local image: an OCI layout directory, or a plain or gzipped tar archive of one, as written by
/// `skopeo copy`, `podman save --format oci-archive` and `docker save` (25 and newer).
public record ImageSource(Path path) {

  /// Opens the image as a layout.
  ///
  /// @param work an empty directory into which an archive is extracted
  /// @throws IOException if the path is not an image
  public ImageLayout layout(Path work) throws IOException {
    Path folder = path;
    if (Files.isRegularFile(path)) {
      unpack(work);
      folder = work;
    }
    if (!Files.isRegularFile(folder.resolve("index.json"))) {
      throw new IOException(
          path
              + ": not an OCI image layout or archive; create one with: skopeo copy docker://IMAGE oci:FOLDER,"
              + " or podman save --format oci-archive");
    }
    return new ImageLayout(folder);
  }

  private void unpack(Path work) throws IOException {
    boolean supported;
    try {
      supported =
          TarReader.eachInLayer(
              path,
              (entry, content) -> {
                // Extract only known layout paths, so that nothing is written outside `work`.
                boolean blob = entry.path().matches("blobs/sha256/[0-9a-f]{64}");
                if (entry.header().isFile() && (blob || entry.path().equals("index.json"))) {
                  Path target = work.resolve(entry.path());
                  Files.createDirectories(target.getParent());
                  Files.copy(content, target, StandardCopyOption.REPLACE_EXISTING);
                }
              });
    } catch (IOException e) {
      throw new IOException(
          "%s: cannot extract the archive: %s"
              .formatted(path, Objects.requireNonNullElse(e.getMessage(), "it is truncated")),
          e);
    }
    if (!supported) {
      throw new IOException(path + ": is compressed with zstd; decompress it first");
    }
  }
}
