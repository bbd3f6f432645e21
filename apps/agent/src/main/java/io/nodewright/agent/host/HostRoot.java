package io.nodewright.agent.host;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;

/// The directory where the host's `/` is mounted. Translates host paths to container paths,
/// resolving symlinks as the kernel would after a chroot: an absolute link restarts at the mount
/// point, and `..` never leaves it.
///
/// Resolution is not race-free. It keeps ordinary symlinks from escaping the host root, but does
/// not defend against a hostile root process; packages already run as root.
public final class HostRoot {

  private static final int MAX_LINKS = 40; // the same limit as Linux

  private final Path root;

  /// Wraps an absolute path without checking that it exists; see [#isDirectory()].
  public HostRoot(Path root) {
    this.root = root.normalize();
  }

  /// The mount point, as a path in the container.
  public Path path() {
    return root;
  }

  /// Whether the host root is the container's own `/`, so that no chroot is needed.
  public boolean isContainerRoot() {
    return root.getNameCount() == 0;
  }

  public boolean isDirectory() {
    return Files.isDirectory(root);
  }

  /// Resolves a host path to a container path, following symlinks in every component. Components
  /// that do not exist are kept as written.
  ///
  /// @throws FileSystemLoopException after 40 symlinks
  /// @throws IOException if a symlink cannot be read
  public Path resolve(String hostPath) throws IOException {
    Deque<String> ahead = new ArrayDeque<>();
    pushComponents(ahead, hostPath);
    Path at = root;
    int links = 0;
    while (!ahead.isEmpty()) {
      String component = ahead.pop();
      if (component.equals("..")) {
        at = at.equals(root) ? root : parent(at);
        continue;
      }
      Path next = child(at, component);
      if (!Files.isSymbolicLink(next)) {
        at = next;
        continue;
      }
      if (++links > MAX_LINKS) {
        throw new FileSystemLoopException(hostPath);
      }
      String target = Files.readSymbolicLink(next).toString();
      at = target.startsWith("/") ? root : at;
      pushComponents(ahead, target);
    }
    return at;
  }

  /// Converts a container path below the mount point back to a host path.
  public String hostPath(Path below) {
    return isContainerRoot() ? below.toString() : "/" + root.relativize(below);
  }

  /// Creates the directory and any missing parents with mode 0755.
  ///
  /// @throws IOException if a component exists and is not a directory
  public Path createDirectories(String hostPath) throws IOException {
    Path directory = resolve(hostPath);
    Path at = root;
    for (Path component : root.relativize(directory)) {
      if (component.toString().isEmpty()) {
        continue; // the directory is the host root itself
      }
      at = at.resolve(component);
      createDirectory(at);
    }
    return directory;
  }

  private void createDirectory(Path directory) throws IOException {
    // Call exists before isDirectory. In the other order, a directory that another agent creates
    // between the two calls would be mistaken for a file.
    if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
      newDirectory(directory);
      TempFiles.sync(parent(directory));
    } else if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException("\"" + hostPath(directory) + "\" is not a directory");
    }
  }

  /// Creates one directory with mode 0755 regardless of the umask. Tolerates another agent creating
  /// it concurrently.
  static void newDirectory(Path directory) throws IOException {
    try {
      Files.createDirectory(directory);
    } catch (FileAlreadyExistsException e) {
      if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
        return;
      }
      throw e;
    }
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static void pushComponents(Deque<String> ahead, String path) {
    String[] components = path.split("/", -1);
    for (int i = components.length - 1; i >= 0; i--) {
      if (!components[i].isEmpty() && !components[i].equals(".")) {
        ahead.push(components[i]);
      }
    }
  }

  private static Path parent(Path path) {
    Path parent = path.getParent();
    return parent == null ? path : parent;
  }

  /// Resolves an untrusted name against a directory.
  ///
  /// @throws FileSystemException if the name has an unpaired surrogate or cannot be encoded in the
  ///   container's locale
  public static Path child(Path directory, String name) throws FileSystemException {
    try {
      return directory.resolve(name);
    } catch (InvalidPathException e) {
      throw new FileSystemException(
          name, null, "file name cannot be encoded; it must be valid UTF-8, in a UTF-8 locale");
    }
  }
}
