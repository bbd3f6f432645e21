package io.nodewright.bench;

import io.nodewright.sandbox.image.AgentProgram;
import io.nodewright.sandbox.image.OneStepPackage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Starts this build's agent with a one-step package. The step prints a line and then blocks, so
/// that the agent's resource usage up to that line can be read from `/proc`.
///
/// @param host the directory that acts as the host
record AgentStartup(Path host) {

  private static final String FIRST_OUTPUT = "first output";

  /// The cost of one start, measured until the step's first output appears on the agent's stdout.
  ///
  /// @param cpuMillis excludes child processes
  /// @param residentMib the peak so far, excluding child processes
  record Cost(long cpuMillis, long wallMillis, long residentMib) {}

  static AgentStartup on(Path host) throws IOException, InterruptedException {
    Path gate = host.resolve("gate");
    new OneStepPackage(host).write("echo " + FIRST_OUTPUT + "\nread -r _ < " + gate);
    new ProcessBuilder("mkfifo", gate.toString()).inheritIO().start().waitFor();
    return new AgentStartup(host);
  }

  /// Runs the agent once.
  ///
  /// @throws IOException if the agent fails or runs no step
  Cost once(Path java, List<String> flags) throws IOException, InterruptedException {
    long began = System.nanoTime();
    Process agent = start(java, flags);
    try (BufferedReader stdout = agent.inputReader()) {
      String line = stdout.readLine();
      while (line != null && !line.equals(FIRST_OUTPUT)) {
        line = stdout.readLine();
      }
      long wall = Duration.ofNanos(System.nanoTime() - began).toMillis();
      if (line == null) {
        throw new IOException("the agent ran no step");
      }
      Cost cost = new Cost(cpuMillis(agent), wall, residentMib(agent));
      Files.writeString(host.resolve("gate"), "go\n");
      stdout.transferTo(Writer.nullWriter());
      if (agent.waitFor() != 0) {
        throw new IOException("the agent failed");
      }
      return cost;
    } finally {
      agent.destroyForcibly();
    }
  }

  private Process start(Path java, List<String> flags) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(java.resolve("bin/java").toString());
    command.addAll(AgentProgram.FLAGS);
    command.addAll(flags);
    return new OneStepPackage(host).apply(command, AgentProgram.currentBuild()).start();
  }

  /// Adds `utime` and `stime` from `/proc/PID/stat`, which are in hundredths of a second.
  private static long cpuMillis(Process process) throws IOException {
    String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return 10 * (Long.parseLong(fields[11]) + Long.parseLong(fields[12]));
  }

  private static long residentMib(Process process) throws IOException {
    return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
        .findFirst()
        .orElse(0);
  }
}
