package io.nodewright.agent.interrupt;

import io.nodewright.agent.host.HostRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// How to ask the host for a reboot.
///
/// @param shutdown how long the host may take to send the agent a stop signal
record RebootMethod(HostCommand command, Duration shutdown) {
  static final RebootMethod PLAIN =
      new RebootMethod(HostCommand.of("reboot"), Duration.ofSeconds(10));

  /// The kubelet stops pods in the order of their priority, so the agent's can be among the last.
  private static final Duration GRACEFUL_SHUTDOWN = Duration.ofMinutes(10);

  /// Before systemd 251, root's `reboot` bypasses logind, and with it the kubelet's graceful node
  /// shutdown. `systemctl reboot` does not. A `reboot` that an administrator has replaced is kept.
  static RebootMethod of(HostRoot root, String searchPath) {
    if (!kubeletDelaysShutdown(root)) {
      return PLAIN;
    }
    Optional<Path> systemctl =
        HostExecutable.find(root, "systemctl", searchPath).map(HostExecutable::file);
    boolean same =
        systemctl.equals(HostExecutable.find(root, "reboot", searchPath).map(HostExecutable::file));
    return new RebootMethod(
        same ? HostCommand.of("systemctl", "reboot") : PLAIN.command(), GRACEFUL_SHUTDOWN);
  }

  /// logind keeps a file for each inhibitor lock, beside a named pipe that must not be read.
  private static boolean kubeletDelaysShutdown(HostRoot root) {
    try (DirectoryStream<Path> locks =
        Files.newDirectoryStream(root.resolve("/run/systemd/inhibit"))) {
      for (Path lock : locks) {
        if (Files.isRegularFile(lock, LinkOption.NOFOLLOW_LINKS)
            && Files.readAllLines(lock, StandardCharsets.ISO_8859_1).contains("WHO=kubelet")) {
          return true;
        }
      }
      return false;
    } catch (IOException _) {
      return false; // the host has no logind
    }
  }
}
