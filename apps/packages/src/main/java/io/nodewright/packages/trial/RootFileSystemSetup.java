package io.nodewright.packages.trial;

import io.nodewright.packages.ConfinedTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/// Creates what programs need outside `/usr` in a disposable root file system.
final class RootFileSystemSetup {

  /// Entries copied from this machine's `/etc`: linker configuration, users, alternatives and the
  /// like. None of them is secret.
  private static final List<String> COPIED =
      List.of(
          "alternatives",
          "group",
          "ld.so.cache",
          "ld.so.conf",
          "ld.so.conf.d",
          "nsswitch.conf",
          "os-release",
          "passwd",
          "protocols",
          "services");

  private static final List<String> MERGED = List.of("bin", "sbin", "lib", "lib64", "lib32");

  /// Drop-in directories that packages can expect on any systemd distribution.
  private static final List<String> ETC_DIRECTORIES =
      List.of(
          "cron.d",
          "default",
          "init.d",
          "ld.so.conf.d",
          "logrotate.d",
          "modprobe.d",
          "modules-load.d",
          "profile.d",
          "security/limits.d",
          "ssh/sshd_config.d",
          "ssl/certs",
          "sudoers.d",
          "sysctl.d",
          "systemd/system",
          "tmpfiles.d",
          "udev/rules.d");

  private RootFileSystemSetup() {}

  /// Copies the files of `seed` onto the disposable host in `work`, before that host starts.
  static void overlay(Path seed, Path work) throws IOException {
    Path source = seed.toRealPath();
    if (!Files.isDirectory(source)) {
      throw new NotDirectoryException(seed.toString());
    }
    ConfinedTree tree = new ConfinedTree(work);
    try (Stream<Path> all = Files.walk(source)) {
      for (Path each : all.skip(1).toList()) {
        Path path = source.relativize(each);
        // Do not replace existing top-level entries: some are mount points or links into /usr.
        if (path.getNameCount() > 1
            || !Files.exists(work.resolve("host").resolve(path), LinkOption.NOFOLLOW_LINKS)) {
          tree.copy(each, location(path));
        }
      }
    }
  }

  private static String location(Path path) {
    if (path.startsWith("usr")) {
      return "usr/upper/" + Path.of("usr").relativize(path);
    }
    return (MERGED.contains(path.getName(0).toString()) ? "usr/upper/" : "host/") + path;
  }

  /// Creates the standard directories, the symlinks into `/usr` and a minimal `/etc`.
  static void populate(Path root) throws IOException {
    for (String folder :
        List.of(
            "dev",
            "etc",
            "home",
            "mnt",
            "opt",
            "proc",
            "root",
            "run/lock",
            "srv",
            "sys",
            "tmp",
            "usr",
            "var/cache",
            "var/lib",
            "var/log",
            "var/spool",
            "var/tmp")) {
      Files.createDirectories(root.resolve(folder));
    }
    for (String shared : List.of("tmp", "var/tmp")) {
      Files.setAttribute(root.resolve(shared), "unix:mode", 01777);
    }
    Files.createSymbolicLink(root.resolve("var/run"), Path.of("/run"));
    for (String name : MERGED) {
      if (Files.exists(Path.of("/usr", name), LinkOption.NOFOLLOW_LINKS)) {
        Files.createSymbolicLink(root.resolve(name), Path.of("usr", name));
      }
    }
    populateEtc(root.resolve("etc"));
  }

  private static void populateEtc(Path etc) throws IOException {
    for (String name : COPIED) {
      copy(Path.of("/etc", name), etc.resolve(name));
    }
    for (String name : ETC_DIRECTORIES) {
      new ConfinedTree(etc).directory(name, 0755);
    }
    // This file makes the agent run `service procps force-reload` for restartAllServices.
    Files.writeString(etc.resolve("init.d/procps"), "");
    Files.writeString(etc.resolve("hostname"), "trial\n");
    Files.writeString(etc.resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 trial\n");
    Files.writeString(etc.resolve("fstab"), "");
  }

  /// Installs stubs for `systemctl`, `service`, `reboot` and `update-grub` into `folder`.
  static void installStubs(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (String name : List.of("systemctl", "service", "reboot", "update-grub")) {
      try (InputStream in = RootFileSystemSetup.class.getResourceAsStream(name + ".sh")) {
        if (in == null) {
          throw new IllegalStateException(name + ".sh: no such stand-in");
        }
        Files.copy(in, folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
      }
      Files.setPosixFilePermissions(
          folder.resolve(name), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    if (!Files.exists(from, LinkOption.NOFOLLOW_LINKS) || !Files.isReadable(from)) {
      return;
    }
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : (Iterable<Path>) all::iterator) {
        // Skip the many man page symlinks, which would dangle here.
        if (!each.toString().endsWith(".gz")) {
          Path copy = to.resolve(from.relativize(each).toString());
          Files.copy(each, copy.normalize(), LinkOption.NOFOLLOW_LINKS);
        }
      }
    }
  }
}
