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
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Copies a package's `root_dir` over the host's file system. Replaces existing files and never
/// deletes any. The source tree is scanned before the first write, so an invalid tree changes
/// nothing.
public final class RootDirOverlay {

  private final HostRoot root;
  private final TempFiles tempFiles;
  private final Set<Path> swept = new HashSet<>();
  private final List<Entry> entries = new ArrayList<>();

  /// One file or directory to copy.
  ///
  /// @param source a container path with symlinks resolved
  /// @param target a host path
  private record Entry(Path source, String target, boolean directory) {}

  private RootDirOverlay(HostRoot root, TempFiles tempFiles) {
    this.root = root;
    this.tempFiles = tempFiles;
  }

  /// Copies `<copy>/root_dir` over the host, if the package has one.
  ///
  /// @throws AgentFailure if the source cannot be read or the host cannot be written
  public static void install(HostRoot root, String copy, TempFiles tempFiles) throws AgentFailure {
    RootDirOverlay overlay = new RootDirOverlay(root, tempFiles);
    try {
      Path source = overlay.follow(copy + "/root_dir");
      if (!Files.exists(source, LinkOption.NOFOLLOW_LINKS)) {
        return;
      }
      if (!Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException("\"" + root.hostPath(source) + "\" is not a directory");
      }
      overlay.collect(source, "", List.of(source));
      for (Entry entry : overlay.entries) {
        overlay.put(entry);
      }
    } catch (IOException e) {
      throw FailurePhase.ROOT_DIR.failure(text(e));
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

  private void put(Entry entry) throws IOException {
    Path target = root.resolve(entry.target());
    // Call exists before isDirectory. In the other order, a directory that another agent creates
    // between the two calls would be mistaken for a file.
    boolean exists = Files.exists(target, LinkOption.NOFOLLOW_LINKS);
    boolean isDirectory = Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS);
    if (!entry.directory()) {
      if (isDirectory) {
        throw new IOException("\"" + root.hostPath(target) + "\" is not a regular file");
      }
      root.createDirectories(
          root.hostPath(target) + "/.."); // a symlink may lead into a missing directory
      sweepBeside(target);
      HostFiles.replace(entry.source(), target, tempFiles);
      return;
    }
    if (isDirectory) {
      return; // an existing directory keeps its mode
    }
    if (exists) {
      throw new IOException("\"" + root.hostPath(target) + "\" is not a directory");
    }
    root.createDirectories(root.hostPath(target) + "/..");
    sweepBeside(target);
    tempFiles.newDirectory(target, Files.getPosixFilePermissions(entry.source()));
  }

  private void sweepBeside(Path target) throws IOException {
    Path directory = target.resolveSibling(".").normalize();
    if (swept.add(directory)) {
      tempFiles.sweep(directory);
    }
  }

  private static String text(IOException e) {
    return switch (e) {
      case NoSuchFileException missing ->
          "\"" + missing.getFile() + "\" does not exist (dangling symlink)";
      case FileSystemException file -> "\"" + file.getFile() + "\": " + IoErrorMessages.of(e);
      default -> IoErrorMessages.of(e);
    };
  }
}
