package io.nodewright.sandbox.image;

import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/// Unpacks one image layer on top of the lower layers.
///
/// A whiteout file `.wh.NAME` deletes NAME from the lower layers, and `.wh..wh..opq` deletes all
/// that they have in its directory. Paths and links that lead outside the root are rejected.
final class LayerUnpacker {
  private static final String WHITEOUT_PREFIX = ".wh.";
  private static final int MAX_LINKS = 40;
  private static final String OPAQUE = ".wh..wh..opq";

  private final Path root;
  private final Set<Path> written = new HashSet<>();

  LayerUnpacker(Path root) {
    this.root = root;
  }

  /// Unpacks the tar archive `in`.
  ///
  /// @throws IOException if it is corrupt, or a path in it leads outside the root
  void unpack(InputStream in) throws IOException {
    TarArchiveInputStream tar = new TarArchiveInputStream(in, "UTF-8");
    for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      place(entry, tar);
    }
  }

  private void place(TarArchiveEntry entry, InputStream tar) throws IOException {
    Path path = below(entry.getName());
    if (path.equals(root)) {
      return;
    }
    String name = path.getFileName().toString();
    Path folder = realFolder(path);
    if (name.equals(OPAQUE)) {
      clear(folder);
    } else if (name.startsWith(WHITEOUT_PREFIX)) {
      FolderRemoval.of(folder.resolve(name.substring(WHITEOUT_PREFIX.length())));
    } else {
      write(entry, tar, folder.resolve(name));
    }
  }

  private void write(TarArchiveEntry entry, InputStream tar, Path path) throws IOException {
    boolean folderStays = entry.isDirectory() && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    if (!folderStays) {
      FolderRemoval.of(path);
    }
    if (entry.isDirectory()) {
      Files.createDirectories(path);
    } else if (entry.isSymbolicLink()) {
      Files.createSymbolicLink(path, Path.of(entry.getLinkName()));
    } else if (entry.isLink()) {
      Path target = below(entry.getLinkName());
      Files.createLink(path, realFolder(target).resolve(target.getFileName().toString()));
    } else if (entry.isCharacterDevice() || entry.isBlockDevice() || entry.isFIFO()) {
      return; // the node provides the devices
    } else {
      Files.copy(tar, path, StandardCopyOption.REPLACE_EXISTING);
    }
    written.add(path);
    if (!entry.isSymbolicLink() && !entry.isLink()) {
      setOwner(entry, path);
      Files.setAttribute(path, "unix:mode", entry.getMode() & 07777);
    }
  }

  private static void setOwner(TarArchiveEntry entry, Path path) throws IOException {
    boolean root = Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
    if (root) { // only root can change the owner
      Files.setAttribute(path, "unix:uid", (int) entry.getLongUserId());
      Files.setAttribute(path, "unix:gid", (int) entry.getLongGroupId());
    }
  }

  private void clear(Path folder) throws IOException {
    try (var found = Files.newDirectoryStream(folder)) {
      for (Path path : found) {
        if (written.stream().noneMatch(mine -> mine.startsWith(path))) {
          FolderRemoval.of(path);
        }
      }
    }
  }

  private Path below(String name) throws IOException {
    Path path = root.resolve(name.replaceFirst("^/+", "")).normalize();
    if (!path.startsWith(root)) {
      throw new IOException(name + ": path escapes the image root");
    }
    return path;
  }

  /// Returns the parent directory of `path`, with links resolved inside the root. Creates it if it
  /// is missing.
  private Path realFolder(Path path) throws IOException {
    Path at = root;
    for (Path part : root.relativize(path.getParent())) {
      at = at.resolve(part);
      for (int hops = 0; Files.isSymbolicLink(at); hops++) {
        String target = Files.readSymbolicLink(at).toString();
        Path next =
            target.startsWith("/")
                ? root.resolve(target.replaceFirst("^/+", ""))
                : at.resolveSibling(target);
        at = next.normalize();
        if (hops > MAX_LINKS || !at.startsWith(root)) {
          throw new IOException(path + ": a link escapes the image root");
        }
      }
      Files.createDirectories(at);
    }
    return at;
  }
}
