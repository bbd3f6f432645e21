package io.nodewright.packages.trial;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// The temporary working directory of one trial run.
public record WorkFolder(Path path) implements AutoCloseable {

  /// Creates an empty directory.
  ///
  /// @param in the parent directory; empty for the system's temporary directory
  public static WorkFolder make(String in) throws IOException {
    if (in.isEmpty()) {
      return new WorkFolder(Files.createTempDirectory("nodewright-trial").toRealPath());
    }
    Path folder = Files.createDirectories(Path.of(in));
    return new WorkFolder(Files.createTempDirectory(folder, "trial").toRealPath());
  }

  /// Deletes the directory tree without following symlinks.
  public void remove() throws IOException {
    remove(path);
  }

  private static void remove(Path top) throws IOException {
    if (Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
      // Steps may leave read-only directories, and overlayfs leaves one with mode 000.
      Files.setPosixFilePermissions(top, PosixFilePermissions.fromString("rwx------"));
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(top)) {
        for (Path entry : entries) {
          remove(entry);
        }
      }
    }
    Files.deleteIfExists(top);
  }

  @Override
  public void close() throws IOException {
    remove();
  }
}
