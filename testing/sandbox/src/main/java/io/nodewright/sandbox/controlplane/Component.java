package io.nodewright.sandbox.controlplane;

import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.LogTail;
import io.nodewright.sandbox.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The process of one control plane component, such as etcd.
final class Component {
  private static final Duration READY_WITHIN = Duration.ofMinutes(3);

  /// The time between SIGTERM and SIGKILL. Short, because the API server would otherwise wait a
  /// minute for its clients to disconnect.
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  private static final int LOG_BYTES = 3000;

  private final String name;
  private final List<String> command;
  private final Path folder;
  private final HealthCheck health;
  private @Nullable Process process;

  /// @param name also names the log and PID files
  /// @param folder the sandbox directory, which contains `logs` and `pids`
  Component(String name, List<String> command, Path folder, HealthCheck health) {
    this.name = name;
    this.command = List.copyOf(command);
    this.folder = folder;
    this.health = health;
  }

  /// Starts the process, unless it is running.
  synchronized void start() throws IOException {
    if (process != null && process.isAlive()) {
      return;
    }
    Files.createDirectories(log().getParent());
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    // The user's environment, such as proxy and Go settings, must not affect the component.
    builder.environment().clear();
    builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    builder.environment().put("GOGC", "400"); // trades memory for CPU
    builder.environment().put("GOMEMLIMIT", "9GiB"); // reached only with thousands of nodes
    process = ChildProcesses.start(builder);
    Optional<ProcessIdentity> known = ProcessIdentity.running(process.pid());
    if (known.isPresent()) {
      known.get().write(folder.resolve("pids").resolve(name));
    }
  }

  /// Waits until the health check succeeds.
  ///
  /// @throws IllegalStateException if the process exits or the wait times out; the message includes
  ///   the end of the log
  void awaitReady() {
    try {
      Await.until(name + " is ready", READY_WITHIN, this::readyOrDead);
    } catch (IllegalStateException e) {
      throw new IllegalStateException(
          "%s; last lines of %s:%n%s"
              .formatted(e.getMessage(), log(), LogTail.of(log(), LOG_BYTES)),
          e);
    }
  }

  /// Stops the process and waits for it to exit.
  synchronized void stop() throws IOException {
    if (process != null) {
      process.destroy();
      try {
        if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
          process.destroyForcibly().waitFor();
        }
      } catch (InterruptedException e) {
        process.destroyForcibly();
        Thread.currentThread().interrupt();
      }
    }
    Files.deleteIfExists(folder.resolve("pids").resolve(name));
  }

  /// Sends SIGKILL without waiting.
  synchronized void kill() {
    if (process != null) {
      process.destroyForcibly();
    }
  }

  /// The PID, or 0 if the process is not running.
  synchronized long pid() {
    return process != null && process.isAlive() ? process.pid() : 0;
  }

  private boolean readyOrDead() {
    if (pid() == 0) {
      throw new IllegalStateException(name + " exited before it became ready");
    }
    return health.ready();
  }

  private Path log() {
    return folder.resolve("logs").resolve(name + ".log");
  }
}
