package io.nodewright.sandbox.demo;

import io.nodewright.isolation.IsolationProblem;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.KubernetesOption;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.machine.UserNamespace;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.FolderRemoval;
import io.nodewright.sandbox.process.ShutdownSignal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `nodewright demo`: starts a local cluster and shows a rollout on it.
@Command(
    name = "demo",
    description =
        "Roll the README's example out to a temporary cluster, then stop and undo a bad edit.",
    mixinStandardHelpOptions = true)
public final class DemoMain implements Callable<Integer> {

  @Option(
      names = "--once",
      description = "Exit at the end, with status 0 if every step had the expected result.")
  private boolean once;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "6",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = {"--timeout", "--patience"},
      paramLabel = "SECONDS",
      defaultValue = "300",
      description = "Time limit for each rollout (default: ${DEFAULT-VALUE}).")
  private int timeout;

  @Mixin private KubernetesOption kubernetes = new KubernetesOption();

  private final PrintStream out = System.out;

  private DemoMain() {}

  /// Runs the demo; the exit code is 0 if every step had the expected result.
  public static void main(String[] arguments) {
    if (System.getProperty("logback.configurationFile") == null) {
      System.setProperty("logback.configurationFile", "io/nodewright/sandbox/sandbox-logback.xml");
    }
    System.setProperty("nodewright.hosts.log", "WARN"); // the demo reports the reboots itself
    System.exit(
        new CommandLine(new DemoMain())
            .setExecutionExceptionHandler(
                (problem, line, _) -> {
                  line.getErr().println("demo: " + problem.getMessage());
                  return 1;
                })
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (nodes < 1) {
      throw new IllegalArgumentException("--nodes must be at least 1, got " + nodes);
    }
    String temporary = System.getenv().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir"));
    Path folder = Files.createTempDirectory(Path.of(temporary).toAbsolutePath(), "nodewright-demo");
    try (ShutdownSignal shutdown = new ShutdownSignal()) {
      boolean succeeded = false;
      try {
        succeeded = run(folder, shutdown);
      } catch (IOException | RuntimeException e) {
        // Ignore errors after Ctrl-C: it also stops the control plane, so pending requests fail.
        if (!shutdown.received()) {
          throw e;
        }
      }
      if (succeeded || shutdown.received()) {
        FolderRemoval.of(folder);
      }
      return succeeded ? 0 : 1;
    }
  }

  private boolean run(Path folder, ShutdownSignal shutdown)
      throws IOException, InterruptedException {
    DemoHosts hosts = chooseHosts(folder);
    SandboxOptions options =
        SandboxOptions.in(folder)
            .withKubernetes(kubernetes.version())
            .withWorkloads()
            .withLabels(Map.of("pool", "gpu"));
    out.printf("Starting a %d-node Kubernetes %s cluster%n", nodes, options.kubernetes());
    try (Sandbox sandbox = Sandbox.start(hosts.addTo(options))) {
      hosts.prepare(sandbox);
      new DemoWorkloads(sandbox).start(hosts.nodes());
      OperatorProcess operator = install(sandbox);
      try {
        Demo demo = new Demo(sandbox, operator, Duration.ofSeconds(timeout), shutdown);
        boolean succeeded = play(demo, hosts, sandbox, shutdown);
        if (!once && !shutdown.received()) {
          suggestCommands(sandbox);
          Thread.startVirtualThread(() -> prepareNextDemo(operator));
          shutdown.await();
        } else if (succeeded) {
          out.println("To keep the cluster running, omit --once.");
        }
        return succeeded;
      } finally {
        operator.kill(); // the cluster stops too, so the lease need not be released
      }
    }
  }

  private DemoHosts chooseHosts(Path folder) {
    Optional<IsolationProblem> problem = UserNamespace.problem(folder);
    if (problem.isEmpty()) {
      return new IsolatedHosts(nodes);
    }
    out.printf("This machine cannot isolate a host (%s).%n", problem.get().cause());
    out.println("The demo uses hollow nodes instead, which only simulate their containers.");
    return new HollowHosts(nodes, problem.get());
  }

  private OperatorProcess install(Sandbox sandbox) throws IOException {
    out.println("Installing the Helm chart, with no retries for a failed stage");
    ChartRelease release =
        ChartRelease.install(sandbox, List.of("controllerManager.manager.env.jobBackoffLimit=0"));
    Optional<DemoPlugin> plugin = DemoPlugin.find(sandbox);
    if (plugin.isPresent()) {
      out.println("Dashboard: " + plugin.get().startDashboard());
    }
    out.println("Starting the operator");
    return release.startOperator();
  }

  private boolean play(Demo demo, DemoHosts hosts, Sandbox sandbox, ShutdownSignal shutdown)
      throws InterruptedException {
    try {
      demo.run(hosts.nodes());
      out.println();
      hosts.report(sandbox, out);
      return true;
    } catch (IOException | IllegalStateException e) {
      if (!shutdown.received()) {
        out.println("The demo failed: " + e.getMessage());
        out.println("See logs/ and pods/ in " + sandbox.folder());
      }
      return false;
    }
  }

  /// Creates the operator's AOT cache, so that the next demo starts faster. A failure is harmless.
  private static void prepareNextDemo(OperatorProcess operator) {
    try {
      operator.trainStarts();
    } catch (IOException e) {
      LoggerFactory.getLogger(DemoMain.class).debug("failed to create the operator's AOT cache", e);
    }
  }

  private void suggestCommands(Sandbox sandbox) {
    out.println();
    out.println("To explore the cluster, run in another terminal, in this checkout:");
    out.println("  export KUBECONFIG=" + Commands.quote(sandbox.kubeconfig()));
    out.println("  eval \"$(./nodewright env)\"");
    out.println("  kubectl nodewright node status");
    out.println("  kubectl nodewright rollout history " + Demo.NODE_WRIGHT);
    out.println("  kubectl get events --sort-by=.metadata.creationTimestamp");
    out.println("Press Ctrl-C to stop and delete the cluster.");
  }
}
