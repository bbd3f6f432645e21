package io.nodewright.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/// The user and group IDs that exist in a user namespace.
public enum UserNamespaceMapping {
  /// Every ID maps to itself. Only root may choose this.
  ALL_IDS,
  /// The only ID is root's, and it maps to the caller.
  SINGLE_ID;

  private static final Path SELF = Path.of("/proc/self");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(1);

  /// The widest mapping that this process may write.
  public static UserNamespaceMapping widest() throws IOException {
    return id("uid").equals("0") ? ALL_IDS : SINGLE_ID;
  }

  /// Waits for `process` to enter a new user namespace, then writes this mapping.
  ///
  /// @throws IOException if it enters none
  public void applyTo(Process process) throws IOException {
    Path target = Path.of("/proc", Long.toString(process.pid()));
    awaitNamespace(process, target);
    if (this == SINGLE_ID) {
      Files.writeString(target.resolve("setgroups"), "deny");
    }
    Files.writeString(target.resolve("uid_map"), ranges("uid"));
    Files.writeString(target.resolve("gid_map"), ranges("gid"));
  }

  private String ranges(String kind) throws IOException {
    return switch (this) {
      case SINGLE_ID -> "0 " + id(kind) + " 1";
      // In a rootless container, root has only the ranges of its own namespace.
      case ALL_IDS ->
          Files.readString(SELF.resolve(kind + "_map"))
              .replaceAll("(\\d+) +\\d+ +(\\d+)", "$1 $1 $2");
    };
  }

  private static void awaitNamespace(Process process, Path target) throws IOException {
    Path ours = Files.readSymbolicLink(SELF.resolve("ns/user"));
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (!hasLeft(target, ours)) {
      if (!process.isAlive() || Instant.now().isAfter(deadline)) {
        throw new IOException("unshare did not create a user namespace");
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  private static boolean hasLeft(Path process, Path namespace) {
    try {
      return !Files.readSymbolicLink(process.resolve("ns/user")).equals(namespace);
    } catch (IOException _) {
      return false; // the process is starting or has exited
    }
  }

  private static String id(String kind) throws IOException {
    return String.valueOf(Files.getAttribute(SELF, "unix:" + kind));
  }
}
