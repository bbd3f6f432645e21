package io.nodewright.packages.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;

/// The state of one file, directory or symlink in a [HostSnapshot].
///
/// @param mode octal permissions, such as `0755`
/// @param owner as `uid:gid`
/// @param content a file's SHA-256 or a symlink's target; otherwise empty
/// @param size a file's size in bytes
/// @param written a file's modification time in nanoseconds; 0 for other kinds, since a directory's
///   time only reflects changes to its entries
record FileState(Kind kind, String mode, String owner, String content, long size, long written) {

  enum Kind {
    FILE,
    FOLDER,
    /// An opaque overlayfs directory: it was deleted and recreated, and hides the lower layer.
    RECREATED_FOLDER,
    LINK,
    OTHER,
    /// The path does not exist.
    GONE
  }

  static final FileState NOTHING = new FileState(Kind.GONE, "", "", "", 0, 0);
  private static final LinkOption NO_FOLLOW = LinkOption.NOFOLLOW_LINKS;

  /// Reads the entry at a path; empty if there is none.
  ///
  /// @param overlay whether the path is in an overlayfs upper directory, where whiteouts mark
  ///   deletions
  static Optional<FileState> at(Path path, boolean overlay) throws IOException {
    if (!Files.exists(path, NO_FOLLOW)) {
      return Optional.empty();
    }
    PosixFileAttributes is = Files.readAttributes(path, PosixFileAttributes.class, NO_FOLLOW);
    Map<String, Object> unix = Files.readAttributes(path, "unix:mode,uid,gid", NO_FOLLOW);
    String mode = "%04o".formatted((int) unix.getOrDefault("mode", 0) & 07777);
    String owner = unix.get("uid") + ":" + unix.get("gid");
    if (is.isSymbolicLink()) {
      String target = Files.readSymbolicLink(path).toString();
      return Optional.of(new FileState(Kind.LINK, "", owner, target, 0, 0));
    }
    if (is.isDirectory()) {
      Kind kind = overlay && opaque(path) ? Kind.RECREATED_FOLDER : Kind.FOLDER;
      return Optional.of(new FileState(kind, mode, owner, "", 0, 0));
    }
    if (is.isRegularFile()) {
      long written = is.lastModifiedTime().to(java.util.concurrent.TimeUnit.NANOSECONDS);
      return Optional.of(new FileState(Kind.FILE, mode, owner, digest(path), is.size(), written));
    }
    return Optional.of(
        overlay ? NOTHING : new FileState(Kind.OTHER, mode, owner, "", 0, 0)); // overlay whiteout
  }

  private static boolean opaque(Path folder) throws IOException {
    UserDefinedFileAttributeView view =
        Files.getFileAttributeView(folder, UserDefinedFileAttributeView.class);
    List<String> names = view == null ? List.of() : view.list();
    return names.contains("overlay.opaque");
  }

  private static String digest(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      return "unreadable";
    }
    return new DigestUtils("SHA-256").digestAsHex(file);
  }
}
