package io.nodewright.sandbox.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Identifies a process by its PID and start time, because the kernel reuses PIDs.
///
/// @param startTicks the start time, in clock ticks since boot
public record ProcessIdentity(long pid, long startTicks) {
  private static final int START_TIME_FIELD = 19;
  private static final int FLAGS_FIELD = 6;

  /// The kernel's `PF_EXITING`.
  private static final long EXITING = 4;

  /// The process that currently has `pid`; empty if there is none or it is a zombie.
  public static Optional<ProcessIdentity> running(long pid) {
    try {
      List<String> fields = fields(pid);
      return fields.getFirst().equals("Z")
          ? Optional.empty()
          : Optional.of(new ProcessIdentity(pid, startTicks(fields)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /// Reads a file written by [#write]; empty if it is missing or truncated.
  public static Optional<ProcessIdentity> read(Path file) throws IOException {
    try {
      List<String> words = List.of(Files.readString(file).strip().split(" ", -1));
      return words.size() == 2
          ? Optional.of(
              new ProcessIdentity(
                  Long.parseLong(words.getFirst()), Long.parseLong(words.getLast())))
          : Optional.empty();
    } catch (NoSuchFileException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /// Writes the PID and start time, so that a later JVM can identify this process.
  public void write(Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.writeString(file, "%d %d\n".formatted(pid, startTicks));
  }

  /// Whether this process is still running. False if another process has reused its PID.
  public boolean alive() {
    return running(pid).filter(this::equals).isPresent();
  }

  /// Whether the process has exited or is exiting. The init process of a PID namespace stays in the
  /// exiting state until all other processes in it are gone.
  public boolean ending() {
    try {
      List<String> fields = fields(pid);
      return startTicks(fields) != startTicks
          || fields.getFirst().equals("Z")
          || (Long.parseLong(fields.get(FLAGS_FIELD)) & EXITING) != 0;
    } catch (IOException e) {
      return true;
    }
  }

  /// The fields of `/proc/PID/stat`, starting with the state.
  private static List<String> fields(long pid) throws IOException {
    String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
    // The command name, in parentheses, may contain spaces, so split only what follows it.
    return List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
  }

  private static long startTicks(List<String> fields) {
    return Long.parseLong(fields.get(START_TIME_FIELD));
  }

  /// Sends SIGTERM, then SIGKILL if the process outlasts the timeout, and waits for it to exit.
  public void end(Duration timeout) {
    Optional<ProcessHandle> handle = ProcessHandle.of(pid).filter(_ -> alive());
    handle.ifPresent(
        process -> {
          process.destroy();
          if (!gone(timeout)) {
            process.destroyForcibly();
            gone(Duration.ofSeconds(10));
          }
        });
  }

  /// Polls, because `ProcessHandle.onExit` also waits until the parent has reaped the process.
  private boolean gone(Duration timeout) {
    try {
      Await.until("process " + pid + " exits", timeout, () -> !alive());
      return true;
    } catch (IllegalStateException e) {
      return false;
    }
  }
}
