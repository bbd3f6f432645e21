package io.nodewright.sandbox;

import io.nodewright.sandbox.controlplane.FreePorts;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// The operator, run as a child process that a test can kill and restart at any time.
public final class OperatorProcess implements AutoCloseable {
  public static final String NAMESPACE = "nodewright";

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final Path folder;
  private final Path kubeconfig;
  private final Path log;
  private final Path pidFile;
  private final Map<String, String> environment;
  private final OperatorProgram program;
  private final Command command;
  private Process process;

  /// Supplies the command line at each start, so that a restart can use a newly created AOT cache.
  interface Command {
    List<String> get() throws IOException;
  }

  private OperatorProcess(
      Path folder, Path kubeconfig, String name, Map<String, String> environment, Command command)
      throws IOException {
    this.folder = folder;
    this.kubeconfig = kubeconfig;
    this.log = folder.resolve("logs").resolve(name + ".log");
    this.pidFile = folder.resolve("pids").resolve(name);
    this.environment = environment;
    this.program = new OperatorProgram(folder, environment);
    this.command = command;
    this.process = launch();
  }

  /// Starts an operator for `sandbox`. Creates its namespace, but does not install the CRDs.
  ///
  /// @param settings environment variables that override the defaults
  public static OperatorProcess start(
      Sandbox sandbox, String agentImage, Map<String, String> settings) throws IOException {
    return replica(sandbox, "operator", agentImage, settings);
  }

  /// Starts one of several operator replicas, each with its own ports and log.
  ///
  /// @param name the replica's `HOSTNAME`, which also names its log file
  /// @param settings environment variables that override the defaults
  public static OperatorProcess replica(
      Sandbox sandbox, String name, String agentImage, Map<String, String> settings)
      throws IOException {
    return replica(
        sandbox,
        name,
        agentImage,
        settings,
        () -> OperatorProgram.command(OperatorProgram.currentBuild()));
  }

  static OperatorProcess replica(
      Sandbox sandbox,
      String name,
      String agentImage,
      Map<String, String> settings,
      Command command)
      throws IOException {
    sandbox.createNamespace(settings.getOrDefault("NAMESPACE", NAMESPACE));
    Map<String, String> environment = new TreeMap<>();
    environment.put("PATH", "/usr/bin:/bin");
    environment.put("HOSTNAME", name);
    environment.put("NAMESPACE", NAMESPACE);
    environment.put("AGENT_IMAGE", agentImage);
    environment.put("KUBECONFIG", sandbox.kubeconfig().toString());
    environment.put("METRICS_PORT", "0");
    environment.put("PROBE_PORT", freeAddress());
    environment.put("ENABLE_WEBHOOKS", "false");
    environment.putAll(settings);
    OperatorProcess operator =
        new OperatorProcess(sandbox.folder(), sandbox.kubeconfig(), name, environment, command);
    OperatorListener.ALL.forEach(listener -> listener.started(sandbox, operator));
    return operator;
  }

  public synchronized boolean alive() {
    return process.isAlive();
  }

  /// Whether the readiness probe succeeds.
  public boolean ready() {
    return program.ready();
  }

  /// The PID of the current or most recent run.
  public synchronized long pid() {
    return process.pid();
  }

  /// The file with the combined output of all runs.
  public Path log() {
    return log;
  }

  /// The address of the health probes, as `host:port`.
  public String probeAddress() {
    return environment.getOrDefault("PROBE_PORT", "");
  }

  /// The address of the metrics endpoint, as `host:port`; `0` if metrics are disabled.
  public String metricsAddress() {
    return environment.getOrDefault("METRICS_PORT", "0");
  }

  /// Creates an AOT cache that speeds up later starts of this build's operator, by briefly running
  /// a second instance. Takes a few seconds, or no time if the cache exists.
  public void trainStarts() throws IOException {
    Map<String, String> trainingEnvironment = new TreeMap<>(environment);
    for (String port : List.of("PROBE_PORT", "METRICS_PORT", "WEBHOOK_PORT")) {
      trainingEnvironment.put(port, freeAddress());
    }
    trainingEnvironment.put(
        "KUBECONFIG",
        kubeconfig.toString()); // the admin kubeconfig, even if this replica uses another
    new OperatorProgram(folder, trainingEnvironment).createAotCache();
  }

  /// Sends SIGTERM without waiting.
  public synchronized void terminate() {
    process.destroy();
  }

  /// Waits for the process to exit, and returns its exit code.
  public int awaitEnd() {
    Process ending;
    synchronized (this) {
      ending = process;
    }
    return ending.onExit().join().exitValue();
  }

  /// Sends SIGKILL and waits for the process to exit.
  public synchronized void kill() {
    process.destroyForcibly();
    process.onExit().join();
  }

  /// Starts the operator again, unless it is running.
  public synchronized void restart() throws IOException {
    if (!process.isAlive()) {
      process = launch();
    }
  }

  /// Sends SIGTERM, then SIGKILL if the process has not exited after 10 seconds.
  @Override
  public synchronized void close() {
    process.destroy();
    try {
      if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        kill();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      kill();
    }
  }

  private Process launch() throws IOException {
    Files.createDirectories(log.getParent());
    Process started = ChildProcesses.start(program.builder(command.get(), log));
    Optional<ProcessIdentity> known = ProcessIdentity.running(started.pid());
    if (known.isPresent()) {
      known.get().write(pidFile);
    }
    return started;
  }

  /// Reserves a free loopback address, as `host:port`.
  public static String freeAddress() throws IOException {
    return "127.0.0.1:" + FreePorts.reserve();
  }
}
