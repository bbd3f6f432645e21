package io.nodewright.e2e.machine;

import io.nodewright.images.debian.DebianPackage;
import io.nodewright.images.debian.DebianPackages;
import io.nodewright.images.debian.DebianRoot;
import io.nodewright.images.process.Folders;
import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/// The read-only root file system that all nodes share, each with its own writable overlay. It is
/// built from Debian packages, including containerd, and cached.
public final class NodeRootFileSystem {
  private static final List<String> PACKAGES =
      List.of(
          "base-files",
          "base-passwd",
          "bash",
          "containerd",
          "containernetworking-plugins",
          "coreutils",
          "dash",
          "diffutils",
          "findutils",
          "grep",
          "hostname",
          "iproute2",
          "iptables",
          "kmod",
          "mawk",
          "mount",
          "procps",
          "runc",
          "sed",
          "util-linux");

  /// The symlinks that Debian's `update-alternatives` would create for iptables.
  private static final List<String> FIREWALL =
      List.of(
          "iptables",
          "iptables-save",
          "iptables-restore",
          "ip6tables",
          "ip6tables-save",
          "ip6tables-restore");

  private NodeRootFileSystem() {}

  /// Returns the root directory, building it in the cache directory `keep` if necessary.
  public static Path in(Path keep) throws IOException {
    return of(PACKAGES, keep);
  }

  /// A node's root with further packages. It needs a cache directory of its own.
  public static Path with(List<String> extra, Path keep) throws IOException {
    return of(Stream.concat(PACKAGES.stream(), extra.stream()).toList(), keep);
  }

  /// A root with only what kube-proxy runs. It needs a cache directory of its own.
  public static Path forKubeProxy(Path keep) throws IOException {
    return of(List.of("base-passwd", "iptables"), keep);
  }

  private static Path of(List<String> names, Path keep) throws IOException {
    List<DebianPackage> packages = new DebianPackages(keep.resolve("debian")).fetch(names);
    StringBuilder all = new StringBuilder();
    packages.forEach(one -> all.append(one.file().getFileName()).append('\n'));
    String key =
        LayerPacker.digest(all.toString().getBytes(StandardCharsets.UTF_8))
            .substring("sha256:".length(), "sha256:".length() + 12);
    Path root = keep.resolve("node-root-" + key);
    if (!Files.isDirectory(root)) {
      removeOthers(keep);
      Path draft = Folders.empty(keep.resolve("draft"));
      DebianRoot.unpack(packages, draft);
      configure(draft);
      Files.move(draft, root, StandardCopyOption.ATOMIC_MOVE);
    }
    return root;
  }

  private static void configure(Path root) throws IOException {
    Path etc = Files.createDirectories(root.resolve("etc"));
    Path users = root.resolve("usr/share/base-passwd");
    Files.copy(users.resolve("passwd.master"), etc.resolve("passwd"));
    Files.copy(users.resolve("group.master"), etc.resolve("group"));
    Path programs = root.resolve("usr/sbin");
    for (String name : FIREWALL) {
      Files.deleteIfExists(programs.resolve(name));
      Files.createSymbolicLink(programs.resolve(name), Path.of("xtables-nft-multi"));
    }
    Files.createSymbolicLink(root.resolve("usr/bin/awk"), Path.of("mawk"));
  }

  private static void removeOthers(Path keep) throws IOException {
    try (DirectoryStream<Path> older = Files.newDirectoryStream(keep, "node-root-*")) {
      for (Path one : older) {
        Folders.remove(one);
      }
    }
  }
}
