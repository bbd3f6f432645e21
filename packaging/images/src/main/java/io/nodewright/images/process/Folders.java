package io.nodewright.images.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Recursive directory deletion.
public final class Folders {
  private Folders() {}

  /// Deletes a directory tree if it exists, without following symlinks.
  public static void remove(Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      try (Stream<Path> tree = Files.walk(folder)) {
        for (Path each : tree.toList().reversed()) {
          Files.delete(each);
        }
      }
    }
  }

  /// Replaces whatever is at the path with an empty directory.
  public static Path empty(Path folder) throws IOException {
    remove(folder);
    return Files.createDirectories(folder);
  }
}
