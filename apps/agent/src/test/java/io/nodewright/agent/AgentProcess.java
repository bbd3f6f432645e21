package io.nodewright.agent;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/// Runs the agent in a separate JVM.
final class AgentProcess implements AutoCloseable {

  private static final long TIMEOUT_SECONDS = 30;

  private final Process process;
  private final StreamCollector stdout;
  private final StreamCollector stderr;

  private AgentProcess(Process process) {
    this.process = process;
    this.stdout = new StreamCollector(process.inputReader());
    this.stderr = new StreamCollector(process.errorReader());
  }

  /// @param before a command prefix, such as a program that sets resource limits
  static AgentProcess start(
      List<String> before, List<String> options, Map<String, String> env, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(before);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add("io.nodewright.agent.AgentMain");
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    builder.environment().put("LANG", "C.UTF-8"); // Java needs it for non-ASCII paths
    builder.environment().putAll(env);
    return new AgentProcess(builder.start());
  }

  static AgentProcess start(TestHost host, String mode) throws IOException {
    return start(List.of(), List.of(), host.env, mode, host.root.toString(), TestHost.COPY);
  }

  static AgentProcess interrupt(TestHost host, String json) throws IOException {
    String[] arguments = {"interrupt", host.root.toString(), TestHost.COPY, TestHost.base64(json)};
    return start(List.of(), List.of(), host.env, arguments);
  }

  /// Sends SIGKILL to the agent and its descendants, as a container runtime or host shutdown would.
  void kill() throws IOException, InterruptedException {
    // Suspend the agent first, so that it cannot start a child that we would miss.
    new ProcessBuilder("bash", "-c", "kill -STOP " + process.pid()).start().waitFor();
    List<ProcessHandle> children = process.descendants().toList();
    process.toHandle().destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  /// Sends SIGTERM.
  void stop() {
    process.toHandle().destroy(); // unlike Process.destroy, leaves the streams open
  }

  /// The peak resident set size so far.
  long peakResidentMib() throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))) {
      if (line.startsWith("VmHWM:")) {
        return Long.parseLong(line.replaceAll("\\D", "")) / 1024;
      }
    }
    throw new IOException("no VmHWM in /proc/PID/status");
  }

  void awaitStdout(String line) {
    stdout.await(found -> found.equals(line), TIMEOUT_SECONDS);
  }

  void awaitStderr(String part) {
    awaitStderr(part, TIMEOUT_SECONDS);
  }

  void awaitStderr(String part, long seconds) {
    stderr.await(found -> found.contains(part), seconds);
  }

  RunResult awaitExit() throws InterruptedException {
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new AssertionError("the agent did not exit: " + stderr.text());
    }
    return new RunResult(process.exitValue(), stdout.whole(), stderr.whole());
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  /// Reads a stream on its own thread, and lets callers wait for a line.
  private static final class StreamCollector {

    private final List<String> lines = new ArrayList<>();
    private final CompletableFuture<Void> ended;

    StreamCollector(BufferedReader reader) {
      // Use a dedicated thread: the read blocks, and the common pool may have only one thread.
      ended = CompletableFuture.runAsync(() -> read(reader), task -> new Thread(task).start());
    }

    private void read(BufferedReader reader) {
      try {
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
          synchronized (lines) {
            lines.add(line);
            lines.notifyAll();
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void await(Predicate<String> wanted, long seconds) {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
      synchronized (lines) {
        while (lines.stream().noneMatch(wanted)) {
          long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
          if (left <= 0) {
            throw new AssertionError("not seen; so far: " + lines);
          }
          try {
            lines.wait(left);
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        }
      }
    }

    String text() {
      synchronized (lines) {
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
      }
    }

    String whole() {
      try {
        ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException | ExecutionException | TimeoutException e) {
        throw new AssertionError(e);
      }
      return text();
    }
  }
}
