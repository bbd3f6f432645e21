package io.nodewright.packages.trial;

import io.nodewright.isolation.IsolationProbe;
import io.nodewright.isolation.IsolationProblem;
import io.nodewright.isolation.IsolationScripts;
import io.nodewright.isolation.UserNamespaceMapping;
import io.nodewright.packages.ConfinedTree;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// The disposable host on which `package run` tests a package: a directory in its own Linux
/// namespaces, with a simulated container for the agent.
final class TrialHost implements AutoCloseable {

  private static final int OUTPUT_LIMIT = 64 * 1024;
  private static final Duration UP_WITHIN = Duration.ofSeconds(30);

  private final Path work;
  private final Process process;
  private final BufferedWriter orders;
  private final BufferedReader answers;
  private int runs;

  private TrialHost(Path work, Process process) {
    this.work = work;
    this.process = process;
    this.orders = process.outputWriter();
    this.answers = process.inputReader();
  }

  record CommandResult(int code, String stdout, String stderr) {}

  /// Starts a host.
  ///
  /// @param work an empty directory
  /// @param seeds directories whose files are copied to the host first
  /// @throws IOException if this machine cannot create the namespaces or mounts
  static TrialHost start(Path work, List<Path> seeds) throws IOException {
    Optional<IsolationProblem> problem = IsolationProbe.inUserNamespace(work);
    if (problem.isPresent()) {
      throw new IOException(problem.get().message());
    }
    RootFileSystemSetup.populate(Files.createDirectories(work.resolve("host")));
    RootFileSystemSetup.populate(Files.createDirectories(work.resolve("container")));
    RootFileSystemSetup.installStubs(work.resolve("usr/upper/local/sbin"));
    Files.createDirectories(work.resolve("runs"));
    Files.createDirectories(work.resolve("host/run/trial"));
    for (Path seed : seeds) {
      RootFileSystemSetup.overlay(seed, work);
    }
    copyNetworkSysctls(work.resolve("machine-net"));
    AgentCommand.installLauncher(work.resolve("container"));
    Path script = work.resolve("host.sh");
    Files.writeString(script, IsolationScripts.withMounts(TrialHost.class, "host.sh"));
    ProcessBuilder builder =
        new ProcessBuilder(command(script, work)).redirectError(work.resolve("errors").toFile());
    TrialHost host = new TrialHost(work, builder.start());
    try {
      host.awaitReady();
      return host;
    } catch (IOException e) {
      host.close();
      throw e;
    }
  }

  /// Many network settings exist only in the first network namespace, and the host gets a new one.
  private static void copyNetworkSysctls(Path target) throws IOException {
    for (String directory :
        List.of(
            "",
            "core",
            "ipv4",
            "ipv4/neigh/default",
            "ipv4/route",
            "ipv6/neigh/default",
            "netfilter")) {
      Path copy = Files.createDirectories(target.resolve(directory));
      try (Stream<Path> files = Files.list(Path.of("/proc/sys/net", directory))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          copyIfReadable(file, copy.resolve(file.getFileName()));
        }
      } catch (NoSuchFileException _) {
        // This kernel lacks the protocol or module.
      }
    }
  }

  /// A numeric sysctl yields nothing to a second read, so the first must take it whole.
  private static void copyIfReadable(Path from, Path to) {
    try (InputStream in = Files.newInputStream(from)) {
      Files.write(to, in.readNBytes(OUTPUT_LIMIT));
    } catch (IOException _) {
      // It is write-only, or only for root.
    }
  }

  private static List<String> command(Path script, Path work) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "unshare",
                "--user",
                "--",
                "bash",
                "-c",
                // `read` blocks until this JVM has written the namespace's uid_map and gid_map.
                "read -r _; exec unshare --mount --pid --ipc --uts --net --fork --kill-child=KILL"
                    + " -- bash \"$0\" \"$@\"",
                script.toString(),
                work.toString(),
                System.getProperty("java.home")));
    command.addAll(AgentCommand.mounts());
    return command;
  }

  private void awaitReady() throws IOException {
    try {
      UserNamespaceMapping.widest().applyTo(process);
      send("go");
      String line = answer(UP_WITHIN);
      if (!line.equals("READY")) {
        throw new IOException("unexpected output: " + line);
      }
    } catch (IOException e) {
      process.destroyForcibly();
      process.onExit().join();
      String errors = Files.readString(work.resolve("errors")).strip();
      throw new IOException(
          "failed to start the trial host: "
              + (errors.isEmpty() ? e.getMessage() : errors.lines().toList().getLast()));
    }
  }

  Path root() {
    return work.resolve("host");
  }

  HostSnapshot tree(List<String> leftOut) throws IOException {
    return HostSnapshot.of(work, leftOut);
  }

  /// Runs the agent in its container.
  ///
  /// @throws IOException if it times out, which also kills the host
  CommandResult agent(Map<String, String> environment, List<String> arguments, Duration timeout)
      throws IOException {
    List<String> words = new ArrayList<>(List.of("/usr/bin/env", "-i", "--"));
    environment.forEach((name, value) -> words.add(name + "=" + value));
    words.addAll(AgentCommand.command());
    words.addAll(arguments);
    String name = Integer.toString(++runs);
    Path run = Files.createDirectories(work.resolve("runs").resolve(name));
    Files.writeString(run.resolve("command"), String.join("\0", words) + "\0");
    send(name);
    String code = answer(timeout);
    if (!code.matches("[0-9]+")) {
      throw new IOException("the trial host exited: " + text(work.resolve("errors")));
    }
    return new CommandResult(
        Integer.parseInt(code), text(run.resolve("stdout")), text(run.resolve("stderr")));
  }

  /// Returns and clears the recorded calls to stubbed programs.
  List<String> calls() throws IOException {
    Path calls = new ConfinedTree(root()).resolve("run/trial/calls");
    if (!Files.isRegularFile(calls, LinkOption.NOFOLLOW_LINKS)) {
      return List.of();
    }
    List<String> lines = text(calls).lines().toList();
    Files.delete(calls);
    return lines;
  }

  /// Reads only the end of a file, because a step may print more than fits in memory.
  private static String text(Path file) throws IOException {
    long skipped = Math.max(0, Files.size(file) - OUTPUT_LIMIT);
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(skipped);
      String tail = new String(in.readNBytes(OUTPUT_LIMIT), StandardCharsets.UTF_8);
      return skipped == 0 ? tail : "[" + skipped + " earlier bytes omitted]\n" + tail;
    }
  }

  private void send(String line) throws IOException {
    orders.write(line + "\n");
    orders.flush();
  }

  private String answer(Duration timeout) throws IOException {
    CompletableFuture<String> line =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return String.valueOf(answers.readLine());
              } catch (IOException e) {
                return "nothing";
              }
            },
            task -> Thread.ofVirtual().start(task));
    try {
      return line.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      process.destroyForcibly();
      throw new IOException("the stage timed out after " + timeout.toSeconds() + " s");
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /// Kills all of the host's processes. The directory is kept.
  @Override
  public void close() {
    process.destroyForcibly();
    process.onExit().join();
  }
}
