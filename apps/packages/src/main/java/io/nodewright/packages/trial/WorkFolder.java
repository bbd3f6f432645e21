package io.nodewright.packages.trial;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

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
    Files.walkFileTree(path, new DeletingVisitor());
  }

  @Override
  public void close() throws IOException {
    remove();
  }

  private static final class DeletingVisitor extends SimpleFileVisitor<Path> {

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
        throws IOException {
      // Make the directory writable. Steps may leave read-only directories, and overlayfs leaves
      // one with mode 000.
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      Files.delete(file);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException problem) throws IOException {
      // An unreadable directory: grant access, then delete it.
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
      new WorkFolder(file).remove();
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException problem)
        throws IOException {
      Files.delete(folder);
      return FileVisitResult.CONTINUE;
    }
  }
}
