package io.nodewright.agent.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Names and cleans up the temporary files and directories used for atomic replacement by rename.
/// If a run is killed, the next run of the same package removes its leftovers. Other packages'
/// files are never removed, because their agents may be using the same directory.
///
/// @param owner a short alphanumeric ID for one package of one NodeWright
public record TempFiles(String owner) {

  private static final String PREFIX = ".nw-";
  private static final String RUN =
      Long.toHexString(System.nanoTime() ^ (ProcessHandle.current().pid() << 40));
  private static final AtomicLong COUNTER = new AtomicLong();

  /// Whether the name is that of a temporary file, of this or any other package.
  public static boolean isTempFile(String name) {
    return name.startsWith(PREFIX);
  }

  /// A unique temporary path in the target's directory.
  Path beside(Path target) {
    return target.resolveSibling(ownerPrefix() + RUN + "-" + COUNTER.incrementAndGet());
  }

  /// Creates a directory under a temporary name, sets its permissions, then renames it. With a
  /// chmod afterwards, a killed run could leave wrong permissions that later runs never correct.
  void newDirectory(Path target, Set<PosixFilePermission> permissions) throws IOException {
    Path fresh = beside(target);
    try {
      Files.createDirectory(fresh);
      Files.setPosixFilePermissions(fresh, permissions);
      Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      Files.deleteIfExists(fresh);
      if (!Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
        throw e; // not an error if another agent created the directory first
      }
    }
  }

  /// Removes the temporary files of this package's earlier runs. The directory need not exist.
  void sweep(Path directory) throws IOException {
    if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    List<Path> left = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      entries.filter(this::isLeftover).forEach(left::add);
    }
    for (Path draft : left) {
      Files.deleteIfExists(draft);
    }
  }

  private boolean isLeftover(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.startsWith(ownerPrefix())
        && !name.startsWith(ownerPrefix() + RUN + "-")
        && (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            || Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS));
  }

  private String ownerPrefix() {
    return PREFIX + owner + "-";
  }

  /// Calls fsync, so that the changes to a file or to a directory's entries survive a host crash.
  static void sync(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
