package io.nodewright.packages.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Sets up a user namespace's ID mappings. If the caller is root, every ID maps to itself.
/// Otherwise the namespace has one user, root, which maps to the caller.
final class UserNamespaceMapping {

  private static final String ALL = "0 0 4294967295";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// Sysctls that commonly block user namespaces: name, blocking value, suggested value.
  private static final List<List<String>> SETTINGS =
      List.of(
          List.of("kernel/unprivileged_userns_clone", "0", "1"),
          List.of("kernel/apparmor_restrict_unprivileged_userns", "1", "0"),
          List.of("user/max_user_namespaces", "0", "15000"));

  private UserNamespaceMapping() {}

  /// Waits for `process` to enter a new user namespace, then writes its ID mappings.
  ///
  /// @throws IOException if it enters none; the message suggests a fix
  static void map(Process process) throws IOException {
    Path there = Path.of("/proc", Long.toString(process.pid()));
    awaitNamespace(process, there);
    String user = id("unix:uid");
    if (user.equals("0")) {
      Files.writeString(there.resolve("uid_map"), ALL);
      Files.writeString(there.resolve("gid_map"), ALL);
    } else {
      Files.writeString(there.resolve("setgroups"), "deny");
      Files.writeString(there.resolve("uid_map"), "0 %s 1".formatted(user));
      Files.writeString(there.resolve("gid_map"), "0 %s 1".formatted(id("unix:gid")));
    }
  }

  /// The `sysctl` commands that would enable user namespaces; empty if no known setting blocks
  /// them.
  static String advice() {
    StringBuilder advice = new StringBuilder();
    for (List<String> setting : SETTINGS) {
      Path file = Path.of("/proc/sys", setting.getFirst());
      try {
        if (Files.readString(file).strip().equals(setting.get(1))) {
          String name = setting.getFirst().replace('/', '.');
          advice.append("; as root: sysctl -w ").append(name).append('=').append(setting.get(2));
        }
      } catch (IOException e) {
        // This kernel has no such setting.
      }
    }
    return advice.toString();
  }

  private static void awaitNamespace(Process process, Path there) throws IOException {
    String ours = namespace(Path.of("/proc/self"), "");
    Instant end = Instant.now().plus(TIMEOUT);
    while (namespace(there, ours).equals(ours)) {
      if (!process.isAlive() || Instant.now().isAfter(end)) {
        throw new IOException(
            "package run needs user namespaces, which are disabled on this machine" + advice());
      }
      Thread.onSpinWait();
    }
  }

  private static String namespace(Path process, String otherwise) {
    try {
      return Files.readSymbolicLink(process.resolve("ns/user")).toString();
    } catch (IOException e) {
      return otherwise;
    }
  }

  private static String id(String attribute) throws IOException {
    return String.valueOf(Files.getAttribute(Path.of("/proc/self"), attribute));
  }
}
