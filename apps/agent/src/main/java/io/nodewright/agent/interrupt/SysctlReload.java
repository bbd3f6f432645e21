package io.nodewright.agent.interrupt;

import io.nodewright.agent.host.HostRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses the command that implements `restartAllServices` on this host's distribution.
final class SysctlReload {

  static final HostCommand DEBIAN = HostCommand.of("service", "procps", "force-reload");

  private SysctlReload() {}

  static HostCommand on(HostRoot root, String searchPath) {
    Predicate<String> installed = name -> HostExecutable.find(root, name, searchPath).isPresent();
    if (installed.test("service")
        && (exists(root, "/etc/init.d/procps") || hasUnit(root, "procps"))) {
      return DEBIAN;
    }
    if (installed.test("systemctl") && hasUnit(root, "systemd-sysctl")) {
      return HostCommand.restartOf("systemd-sysctl");
    }
    // With -e, sysctl ignores settings that this kernel lacks, as the commands above do.
    return installed.test("sysctl") ? HostCommand.of("sysctl", "-e", "--system") : DEBIAN;
  }

  private static boolean hasUnit(HostRoot root, String name) {
    return Stream.of("/etc", "/usr/lib", "/lib")
        .anyMatch(prefix -> exists(root, prefix + "/systemd/system/" + name + ".service"));
  }

  private static boolean exists(HostRoot root, String path) {
    try {
      return Files.isRegularFile(root.resolve(path));
    } catch (IOException e) {
      return false; // a symlink loop
    }
  }
}
