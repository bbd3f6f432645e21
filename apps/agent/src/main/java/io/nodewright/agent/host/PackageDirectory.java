package io.nodewright.agent.host;

import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.stream.Stream;

/// The directory on the host that holds a copy of the package's files.
///
/// @param hostPath the COPY argument of the command line
public record PackageDirectory(HostRoot root, String hostPath) {

  /// Creates the directory from the package's files, unless it already exists.
  ///
  /// @param data the package data directory in the container
  /// @param nodeFiles copied over the package's files, if it exists
  /// @throws AgentFailure if the path is not a directory or cannot be populated
  public void prepare(Path data, Path nodeFiles) throws AgentFailure {
    if (exists()) {
      return;
    }
    if (!Files.exists(data)) {
      throw FailurePhase.PACKAGE_DATA.failure("package data directory \"" + data + "\" not found");
    }
    if (!Files.isDirectory(data)) {
      throw FailurePhase.PACKAGE_DATA.failure(
          "package data directory \"" + data + "\" is not a directory");
    }
    try {
      fill(data, nodeFiles);
    } catch (IOException e) {
      throw FailurePhase.PACKAGE_DATA.failure(
          "COPY \"" + hostPath + "\" cannot be populated: " + IoErrorMessages.of(e));
    }
  }

  /// Creates an empty directory unless it already exists. An interrupt only needs a working
  /// directory.
  ///
  /// @throws AgentFailure if the path is not a directory or cannot be created
  public void prepareEmpty() throws AgentFailure {
    if (exists()) {
      return;
    }
    try {
      root.createDirectories(hostPath);
    } catch (IOException e) {
      throw FailurePhase.PACKAGE_DATA.failure(
          "COPY \"" + hostPath + "\" cannot be created: " + IoErrorMessages.of(e));
    }
  }

  private boolean exists() throws AgentFailure {
    try {
      Path copy = root.resolve(hostPath);
      if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
        return false;
      }
      if (Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)) {
        return true;
      }
    } catch (IOException e) {
      throw FailurePhase.PACKAGE_DATA.failure(
          "COPY \"" + hostPath + "\" cannot be resolved: " + IoErrorMessages.of(e));
    }
    throw FailurePhase.PACKAGE_DATA.failure("COPY \"" + hostPath + "\" is not a directory");
  }

  /// Copies into a sibling directory and renames it, so that a killed run cannot leave a partial
  /// copy for the next run to use.
  private void fill(Path data, Path nodeFiles) throws IOException {
    Path copy = root.resolve(hostPath);
    root.createDirectories(root.hostPath(copy) + "/..");
    Path filling = copy.resolveSibling("." + copy.getFileName() + ".filling");
    deleteTree(filling);
    try {
      HostRoot.newDirectory(filling);
      Files.walkFileTree(data, new CopyVisitor(data, filling));
      if (Files.isDirectory(nodeFiles)) {
        Files.walkFileTree(nodeFiles, new CopyVisitor(nodeFiles, filling));
      }
      Files.move(filling, copy, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      deleteTree(filling);
    }
  }

  private static void deleteTree(Path top) throws IOException {
    if (Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
      try (Stream<Path> tree = Files.walk(top)) {
        for (Path each : tree.toList().reversed()) {
          Files.delete(each);
        }
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
  }

  /// Copies a tree over the target, replacing existing files. Symlinks are copied as symlinks. A
  /// mounted ConfigMap's symlinks are relative, so they still work in the copy.
  private static final class CopyVisitor extends SimpleFileVisitor<Path> {

    private final Path source;
    private final Path target;

    CopyVisitor(Path source, Path target) {
      this.source = source;
      this.target = target;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
        throws IOException {
      Path copy = target.resolve(source.relativize(directory).toString());
      if (!Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)) {
        Files.deleteIfExists(copy);
        HostRoot.newDirectory(copy);
        Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(directory));
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      if (attributes.isOther()) {
        throw new IOException("\"" + file + "\" is not a regular file");
      }
      Files.copy(
          file,
          target.resolve(source.relativize(file).toString()),
          StandardCopyOption.REPLACE_EXISTING,
          StandardCopyOption.COPY_ATTRIBUTES,
          LinkOption.NOFOLLOW_LINKS);
      return FileVisitResult.CONTINUE;
    }
  }
}
