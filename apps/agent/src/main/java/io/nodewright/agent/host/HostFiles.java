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

final class HostFiles {

  private HostFiles() {}

  /// Gives `target` the content and permission bits of `source`, atomically where possible. An
  /// existing file keeps its owner and extended attributes, including its ACL and SELinux label.
  static void replace(Path source, Path target, TempFiles tempFiles) throws IOException {
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(source);
    boolean exists = Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS);
    if (exists
        && permissions.equals(Files.getPosixFilePermissions(target))
        && Files.mismatch(source, target) < 0) {
      return;
    }
    Path temp = tempFiles.beside(target);
    try {
      if (exists) {
        // Start from a copy of the old file: only Files.copy keeps its ACL and SELinux label.
        Files.copy(target, temp, StandardCopyOption.COPY_ATTRIBUTES);
        Files.setPosixFilePermissions(temp, PosixFilePermissions.fromString("rw-------"));
        overwrite(source, temp);
      } else {
        Files.copy(source, temp);
      }
      Files.setPosixFilePermissions(temp, permissions);
      TempFiles.sync(temp);
      try {
        Files.move(temp, target, StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        if (!exists) {
          throw e;
        }
        // Renaming fails if the target is a mount point, such as resolv.conf on a containerized
        // node. Write in place instead.
        Files.setPosixFilePermissions(target, permissions);
        overwrite(source, target);
      }
    } finally {
      Files.deleteIfExists(temp);
    }
  }

  private static void overwrite(Path source, Path target) throws IOException {
    try (OutputStream out = Files.newOutputStream(target)) {
      Files.copy(source, out);
    }
  }
}
