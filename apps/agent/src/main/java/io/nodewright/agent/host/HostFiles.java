package io.nodewright.agent.host;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Installs one file on the host.
final class HostFiles {

  private HostFiles() {}

  /// Gives `target` the content and permission bits of `source`, atomically where possible. An
  /// existing file keeps its owner and extended attributes, including its ACL and SELinux label.
  static void replace(Path source, Path target, DraftFiles drafts) throws IOException {
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(source);
    boolean exists = Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS);
    if (exists
        && permissions.equals(Files.getPosixFilePermissions(target))
        && Files.mismatch(source, target) < 0) {
      return;
    }
    Path draft = drafts.beside(target);
    try {
      if (exists) {
        // Files.copy is the only JDK call that preserves extended attributes outside "user.*".
        Files.copy(target, draft, StandardCopyOption.COPY_ATTRIBUTES);
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-------"));
        overwrite(source, draft);
      } else {
        Files.copy(source, draft);
      }
      Files.setPosixFilePermissions(draft, permissions);
      DraftFiles.sync(draft);
      try {
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        if (!exists) {
          throw e;
        }
        // A mount point, such as resolv.conf on a containerized node, cannot be renamed over.
        Files.setPosixFilePermissions(target, permissions);
        overwrite(source, target);
      }
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static void overwrite(Path source, Path target) throws IOException {
    try (OutputStream out = Files.newOutputStream(target)) {
      Files.copy(source, out);
    }
  }
}
