package io.nodewright.sandbox.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Deletes directory trees, including directories without read permission, such as overlayfs work
/// directories.
public final class FolderRemoval {
  private FolderRemoval() {}

  /// Recursively deletes `folder`, without following links. Does nothing if it does not exist.
  public static void of(Path folder) throws IOException {
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
        for (Path entry : entries) {
          of(entry);
        }
      }
    }
    Files.deleteIfExists(folder);
  }
}
