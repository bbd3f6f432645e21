package io.nodewright.images.debian;

import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/// Assembles a root file system from Debian packages.
public final class DebianRoot {
  /// Directories that a container does not need. Licenses in `usr/share/doc/*/copyright` are kept.
  private static final List<String> EXCLUDED =
      List.of(
          "usr/share/man",
          "usr/share/info",
          "usr/share/locale",
          "usr/share/lintian",
          "usr/share/bug",
          "usr/share/common-licenses",
          "usr/share/menu",
          "usr/share/doc-base",
          "usr/share/gcc",
          "usr/share/gdb",
          "usr/lib/x86_64-linux-gnu/gconv",
          "usr/lib/aarch64-linux-gnu/gconv",
          "var/cache",
          "media",
          "mnt",
          "srv",
          "home",
          "boot");

  private static final List<String> MERGED = List.of("bin", "sbin", "lib", "lib64");

  private DebianRoot() {}

  /// Extracts the packages into `folder`, with a merged `/usr`.
  public static void unpack(List<DebianPackage> packages, Path folder) throws IOException {
    for (String name : MERGED) {
      Files.createDirectories(folder.resolve("usr").resolve(name));
      if (!Files.isSymbolicLink(folder.resolve(name))) {
        Files.createSymbolicLink(folder.resolve(name), Path.of("usr", name));
      }
    }
    for (DebianPackage one : packages) {
      // Extract with tar, because dpkg-deb -x would replace symlinks such as /bin with directories.

      new ChildProcess(
              List.of(
                  "bash",
                  "-o",
                  "pipefail",
                  "-c",
                  "dpkg-deb --fsys-tarfile \"$0\""
                      + " | tar -x --no-same-owner --keep-directory-symlink -C \"$1\"",
                  one.file().toString(),
                  folder.toString()))
          .run();
    }
  }

  /// Deletes files that a container does not need, and lists the packages in
  /// `var/lib/dpkg/status.d` for vulnerability scanners.
  public static void trim(List<DebianPackage> packages, Path folder) throws IOException {
    for (String name : EXCLUDED) {
      Folders.remove(folder.resolve(name));
    }
    removeDocumentation(folder.resolve("usr/share/doc"));
    Path known = Files.createDirectories(folder.resolve("var/lib/dpkg/status.d"));
    for (DebianPackage one : packages) {
      String control =
          new ChildProcess(List.of("dpkg-deb", "--field", one.file().toString())).run();
      Files.writeString(known.resolve(one.name()), control);
    }
    Files.createDirectories(folder.resolve("tmp"));
    Files.setPosixFilePermissions(
        folder.resolve("tmp"), PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  /// Deletes all but the copyright files, which must be distributed with the packages.
  private static void removeDocumentation(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path file : tree.toList()) {
        if (!file.endsWith("copyright") && !Files.isDirectory(file)) {
          Files.delete(file);
        }
      }
    }
  }
}
