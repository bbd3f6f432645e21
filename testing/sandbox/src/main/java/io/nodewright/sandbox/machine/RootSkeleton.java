package io.nodewright.sandbox.machine;

import io.nodewright.sandbox.process.FolderCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/// Creates a minimal root file system, mainly `/etc`, in which the programs in `/usr` can run.
public final class RootSkeleton {
  /// Files copied from the local `/etc`, such as linker configuration and the user database. None
  /// contains secrets.
  private static final List<String> COPIED =
      List.of(
          "bash.bashrc",
          "bashrc",
          "debian_version",
          "group",
          "inputrc",
          "ld.so.cache",
          "ld.so.conf",
          "ld.so.conf.d",
          "localtime",
          "login.defs",
          "nsswitch.conf",
          "os-release",
          "passwd",
          "profile",
          "protocols",
          "services",
          "shells");

  /// The units that the fake `systemctl` knows. A package may add more.
  private static final List<String> UNITS =
      List.of("containerd", "cron", "kubelet", "procps", "rsyslog", "ssh");

  private static final List<String> MERGED = List.of("bin", "sbin", "lib", "lib64", "lib32");

  private RootSkeleton() {}

  /// Populates `root`, unless it is already populated.
  public static void populate(Path root) throws IOException {
    Path etc = root.resolve("etc");
    if (Files.exists(etc)) {
      return;
    }
    for (String folder :
        List.of("home", "media", "mnt", "opt", "proc", "root", "run", "srv", "sys", "tmp", "usr")) {
      Files.createDirectories(root.resolve(folder));
    }
    for (String folder : List.of("var/lib", "var/log", "var/cache", "var/spool", "var/tmp")) {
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
    Path unfinished = Files.createDirectories(root.resolve("etc.new"));
    for (String name : COPIED) {
      copy(name, unfinished);
    }
    copyAlternatives(unfinished);
    copyJava(unfinished);
    writeUnits(unfinished.resolve("systemd/system"));
    Files.writeString(unfinished.resolve("fstab"), "");
    Files.writeString(unfinished.resolve("resolv.conf"), "");
    Files.move(unfinished, etc);
  }

  private static void writeUnits(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (String unit : UNITS) {
      Files.writeString(
          folder.resolve(unit + ".service"),
          "[Unit]\nDescription=%s of a sandbox node\n".formatted(unit));
    }
  }

  static void setHostName(Path root, String name) throws IOException {
    Files.writeString(root.resolve("etc/hostname"), name + "\n");
    Files.writeString(root.resolve("etc/hosts"), "127.0.0.1 localhost\n127.0.1.1 " + name + "\n");
  }

  private static void copy(String name, Path to) throws IOException {
    Path from = Path.of("/etc", name);
    if (Files.exists(from, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(from)) {
      FolderCopy.of(from, to.resolve(name));
    }
  }

  /// Copies the `/etc/alternatives` links that commands such as awk need. Skips man page links.
  private static void copyAlternatives(Path to) throws IOException {
    Path alternatives = Path.of("/etc/alternatives");
    if (!Files.isDirectory(alternatives)) {
      return;
    }
    Path copies = Files.createDirectories(to.resolve("alternatives"));
    try (var links =
        Files.newDirectoryStream(alternatives, link -> !link.toString().endsWith(".gz"))) {
      for (Path link : links) {
        FolderCopy.of(link, copies.resolve(link.getFileName().toString()));
      }
    }
  }

  /// Copies `/etc/java*`, where some distributions keep the JDK's configuration.
  private static void copyJava(Path to) throws IOException {
    try (var found = Files.newDirectoryStream(Path.of("/etc"), "java*")) {
      for (Path folder : found) {
        copy(folder.getFileName().toString(), to);
      }
    }
  }
}
