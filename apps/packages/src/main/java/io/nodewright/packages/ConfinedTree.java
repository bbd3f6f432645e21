package io.nodewright.packages;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Writes below a directory without following symlinks. A symlink in a package, image or test host
/// is meant for another root. On this machine it could point to the user's own files.
public record ConfinedTree(Path root) {

  private static final int UMASK = 022;

  /// Resolves a relative path.
  ///
  /// @throws IOException if it leaves the root, or one of its parents is a symlink
  public Path resolve(String path) throws IOException {
    Path relative = Path.of(path).normalize();
    if (relative.toString().isEmpty() || relative.isAbsolute() || relative.startsWith("..")) {
      throw new IOException(path + ": path is outside the target directory");
    }
    for (Path parent = relative.getParent(); parent != null; parent = parent.getParent()) {
      if (Files.isSymbolicLink(root.resolve(parent))) {
        throw new IOException("%s: refusing to follow the symlink %s".formatted(path, parent));
      }
    }
    return root.resolve(relative);
  }

  /// Makes room for a new entry: creates its parents and removes whatever is at `path`.
  public Path clear(String path) throws IOException {
    Path target = resolve(path);
    Files.createDirectories(target.getParent());
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      try (Stream<Path> all = Files.walk(target)) {
        for (Path each : all.toList().reversed()) {
          Files.delete(each);
        }
      }
    }
    return target;
  }

  /// Creates a directory, unless it exists.
  public void directory(String path, int mode) throws IOException {
    if (!Files.isDirectory(resolve(path), LinkOption.NOFOLLOW_LINKS)) {
      setMode(Files.createDirectory(clear(path)), mode | 0700);
    }
  }

  public void file(String path, int mode, InputStream content) throws IOException {
    Path target = clear(path);
    Files.copy(content, target);
    setMode(target, mode);
  }

  /// Copies one file, symlink or directory (without its entries) to `path`.
  public void copy(Path source, String path) throws IOException {
    int mode = (int) Files.getAttribute(source, "unix:mode", LinkOption.NOFOLLOW_LINKS);
    if (Files.isSymbolicLink(source)) {
      Files.createSymbolicLink(clear(path), Files.readSymbolicLink(source));
    } else if (Files.isDirectory(source)) {
      directory(path, mode);
    } else if (Files.isRegularFile(source)) {
      setMode(Files.copy(source, clear(path)), mode);
    } else {
      throw new IOException(source + ": not a regular file, directory or symlink");
    }
  }

  /// The permissions that a package's file gets on a node, where it is copied with umask 022.
  public static int modeOnNode(int mode) {
    return mode & 0777 & ~UMASK;
  }

  private static void setMode(Path path, int mode) throws IOException {
    Files.setAttribute(path, "unix:mode", modeOnNode(mode));
  }
}
