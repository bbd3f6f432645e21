package io.nodewright.sandbox.demo;

import io.nodewright.sandbox.KubernetesOption;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.FolderRemoval;
import io.nodewright.sandbox.process.ShutdownSignal;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `nodewright demo`: starts a local cluster and shows a rollout on it.
@Command(
    name = "demo",
    description = "Start a temporary cluster and tune its hosts.",
    mixinStandardHelpOptions = true)
public final class DemoMain implements Callable<Integer> {

  @Option(
      names = "--once",
      description = "Exit after the rollout, with status 0 if every host was changed.")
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
      description = "Time limit for the rollout (default: ${DEFAULT-VALUE}).")
  private int timeout;

  @Mixin private KubernetesOption kubernetes = new KubernetesOption();

  private DemoMain() {}

  /// Runs the demo; the exit code is 0 when every host was changed.
  public static void main(String[] arguments) {
    if (System.getProperty("logback.configurationFile") == null) {
      System.setProperty("logback.configurationFile", "io/nodewright/sandbox/sandbox-logback.xml");
    }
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
    SandboxOptions options =
        SandboxOptions.in(folder).withNodes(nodes).withKubernetes(kubernetes.version());
    try (ShutdownSignal shutdown = new ShutdownSignal()) {
      boolean succeeded = false;
      try {
        succeeded = run(options, shutdown);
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

  private boolean run(SandboxOptions options, ShutdownSignal shutdown)
      throws IOException, InterruptedException {
    Screen screen = new Screen(System.out, onTerminal());
    try (Demo demo = Demo.start(options, screen)) {
      Optional<String> failure = demo.watch(screen, Duration.ofSeconds(timeout), shutdown);
      if (shutdown.received()) {
        return false;
      }
      screen.draw(demo.table());
      screen.println(failure.orElse("All " + nodes + " hosts are changed."));
      if (failure.isPresent()) {
        screen.println("See logs/ and pods/ in " + options.folder());
      } else if (once) {
        screen.println("To keep the cluster running, omit --once.");
      }
      if (!once) {
        suggestCommands(demo, options.provideBinaries(), screen);
        demo.prepareNext();
        shutdown.await();
      }
      return failure.isEmpty();
    }
  }

  private static boolean onTerminal() {
    return Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
  }

  private static void suggestCommands(Demo demo, Path binaries, Screen screen) {
    screen.println("");
    screen.println("To explore the cluster, run in another terminal:");
    screen.println("  export KUBECONFIG=" + Commands.quote(demo.kubeconfig()));
    screen.println("  export PATH=" + Commands.quote(binaries) + ":\"$PATH\"");
    screen.println("  kubectl get nodewrights");
    screen.println("  kubectl get nodewright " + Demo.NODE_WRIGHT + " -o yaml");
    screen.println("  kubectl get events --sort-by=.metadata.creationTimestamp");
    screen.println(
        "  cat " + Commands.quote(demo.hostOf("node-0").resolve("etc/motd.d/50-nodewright-motd")));
    screen.println("Press Ctrl-C to stop and delete the cluster.");
  }
}
