package io.nodewright.images;

import io.nodewright.images.debian.DebianPackage;
import io.nodewright.images.debian.DebianPackages;
import io.nodewright.images.debian.DebianRoot;
import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A Debian machine with systemd, emulated by QEMU without a network device. QEMU and the guest are
/// unpacked from Debian packages, so nothing is installed and root is not needed.
///
/// @param folder a scratch directory
record SystemdMachine(Path folder) {

  private static final List<String> GUEST =
      List.of(
          ("acl base-files base-passwd bash coreutils dash dbus diffutils findutils grep"
                  + " init-system-helpers mawk mount procps sed systemd-sysv util-linux")
              .split(" ", -1));

  /// The guest's root directory, to which a test adds its files before [#run].
  Path root() {
    return folder.resolve("root");
  }

  void install() throws IOException {
    DebianPackages debian =
        new DebianPackages(CacheDirectory.folder().resolve("nodewright-images/systemd"));
    DebianRoot.unpack(debian.fetch(GUEST), root());
    List<DebianPackage> tools = debian.fetch(List.of("qemu-system-x86", "e2fsprogs"));
    DebianRoot.unpack(
        tools.stream().filter(each -> !each.name().equals("libc6")).toList(),
        folder.resolve("tools"));
    // The cloud kernel has NVMe and ext4 built in, so it boots without an initrd.
    List<DebianPackage> kernel = debian.fetch(List.of("linux-image-cloud-amd64"));
    DebianRoot.unpack(
        kernel.stream().filter(each -> each.name().startsWith("linux-image")).toList(),
        folder.resolve("kernel"));
  }

  /// Boots the guest, which runs `scenario.sh`, and returns that script's output.
  String run() throws IOException {
    Path script = Path.of("src/test/systemd/boot.sh").toAbsolutePath();
    new ChildProcess(List.of(script.toString(), folder.toString())).run();
    return Files.readString(folder.resolve("scenario.log"));
  }
}
