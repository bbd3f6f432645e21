package io.nodewright.agent.host;

import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.FailurePhase;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Lists the files and directories of a package's `root_dir`.
final class RootDir {
  private final HostRoot root;
  private final List<Entry> entries = new ArrayList<>();

  /// @param source a container path with symlinks resolved
  /// @param target a host path
  record Entry(Path source, String target, boolean directory) {
    /// Whether the host has something at `resolved`, the container path of [#target].
    ///
    /// @throws IOException if it has a directory in place of a file, or the reverse
    boolean existsAt(Path resolved, HostRoot root) throws IOException {
      // Call exists before isDirectory. In the other order, a directory that another agent creates
      // between the two calls would be mistaken for a file.
      boolean exists = Files.exists(resolved, LinkOption.NOFOLLOW_LINKS);
      if (exists && Files.isDirectory(resolved, LinkOption.NOFOLLOW_LINKS) != directory) {
        throw new IOException(
            "\"%s\" is not a %s"
                .formatted(root.hostPath(resolved), directory ? "directory" : "regular file"));
      }
      return exists;
    }
  }

  private RootDir(HostRoot root) {
    this.root = root;
  }

  /// The entries of `<copy>/root_dir`, parents first; none if the package has no such directory.
  ///
  /// @throws AgentFailure if the tree cannot be read, or has a special file or a loop
  static List<Entry> entries(HostRoot root, String copy) throws AgentFailure {
    RootDir scan = new RootDir(root);
    try {
      Path source = scan.follow(copy + "/root_dir");
      if (!Files.exists(source, LinkOption.NOFOLLOW_LINKS)) {
        return List.of();
      }
      if (!Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException("\"" + root.hostPath(source) + "\" is not a directory");
      }
      scan.collect(source, "", List.of(source));
      return scan.entries;
    } catch (IOException e) {
      throw FailurePhase.ROOT_DIR.failure(describe(e));
    }
  }

  private void collect(Path directory, String target, List<Path> above) throws IOException {
    List<String> names = new ArrayList<>();
    try (Stream<Path> children = Files.list(directory)) {
      children.sorted().forEach(child -> names.add(String.valueOf(child.getFileName())));
    }
    for (String name : names) {
      String shown = root.hostPath(directory) + "/" + name;
      Path source = follow(shown);
      BasicFileAttributes attributes =
          Files.readAttributes(source, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (attributes.isDirectory()) {
        if (above.contains(source)) {
          throw new IOException("\"" + shown + "\" links to itself");
        }
        entries.add(new Entry(source, target + "/" + name, true));
        List<Path> deeper = new ArrayList<>(above);
        deeper.add(source);
        collect(source, target + "/" + name, deeper);
      } else if (attributes.isRegularFile()) {
        entries.add(new Entry(source, target + "/" + name, false));
      } else {
        throw new IOException("\"" + shown + "\" is not a regular file");
      }
    }
  }

  private Path follow(String hostPath) throws IOException {
    try {
      return root.resolve(hostPath);
    } catch (FileSystemLoopException e) {
      throw new IOException("\"" + hostPath + "\" links to itself", e);
    }
  }

  static String describe(IOException e) {
    return switch (e) {
      case NoSuchFileException missing ->
          "\"" + missing.getFile() + "\" does not exist (dangling symlink)";
      case FileSystemException file -> "\"" + file.getFile() + "\": " + IoErrorMessages.of(e);
      default -> IoErrorMessages.of(e);
    };
  }
}
