package io.nodewright.sandbox.image;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Lets other processes add package images to a running sandbox.
///
/// `folder` has one file per image reference, containing the path of the package directory. The
/// image store checks it for images that it does not have.
public record ImageInbox(Path folder) {

  /// Registers the package directory `source` as the image `reference`.
  public void offer(String reference, Path source) throws IOException {
    if (!Files.isDirectory(source)) {
      throw new IOException(source + " is not a directory");
    }
    Files.createDirectories(folder);
    Files.writeString(file(reference), source.toAbsolutePath().toString());
  }

  /// The package directory registered as `reference`.
  Optional<Path> find(String reference) throws IOException {
    Path file = file(reference);
    return Files.isRegularFile(file)
        ? Optional.of(Path.of(Files.readString(file).strip()))
        : Optional.empty();
  }

  private Path file(String reference) {
    return folder.resolve(URLEncoder.encode(reference, StandardCharsets.UTF_8));
  }
}
