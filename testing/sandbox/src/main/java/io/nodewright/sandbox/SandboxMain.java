package io.nodewright.sandbox;

import io.nodewright.sandbox.image.ImageInbox;
import io.nodewright.sandbox.process.ProcessIdentity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `nodewright sandbox`: runs a Kubernetes cluster on one Linux machine.
@Command(
    name = "sandbox",
    description = "Run a Kubernetes cluster on this machine, without a container engine.",
    footer = "%nData directory: $NODEWRIGHT_SANDBOX_DIR, or ~/.local/state/nodewright/sandbox",
    scope = CommandLine.ScopeType.INHERIT,
    mixinStandardHelpOptions = true)
public final class SandboxMain {
  @Spec private CommandSpec spec;

  private final SandboxFolder folder;

  private SandboxMain(SandboxFolder folder) {
    this.folder = folder;
  }

  static CommandLine commands(SandboxFolder folder) {
    return new CommandLine(new SandboxMain(folder))
        .addSubcommand(new UpCommand(folder))
        .addSubcommand(new RunCommand(folder))
        .setExecutionExceptionHandler(
            (problem, line, _) -> {
              line.getErr()
                  .println("sandbox " + line.getCommandName() + ": " + problem.getMessage());
              return 1;
            });
  }

  /// Runs one command, and exits with 0 on success.
  public static void main(String[] arguments) {
    // Set this before the first log call, or Logback loads the operator's configuration.
    if (System.getProperty("logback.configurationFile") == null) {
      System.setProperty("logback.configurationFile", "io/nodewright/sandbox/sandbox-logback.xml");
    }
    System.exit(commands(SandboxFolder.of(System.getenv())).execute(arguments));
  }

  @Command(name = "down", description = "Stop the sandbox and delete its data. Logs are kept.")
  int down() throws IOException {
    folder.stopAll();
    folder.remove();
    return 0;
  }

  @Command(name = "kubeconfig", description = "Print the path of the admin kubeconfig.")
  int kubeconfig() {
    if (!Files.exists(folder.kubeconfig())) {
      return missing();
    }
    out().println(folder.kubeconfig());
    return 0;
  }

  @Command(name = "metrics-url", description = "Print the URL of the operator's metrics.")
  int metricsUrl() throws IOException {
    if (folder.running().isEmpty()) {
      return missing();
    }
    if (!Files.exists(folder.metricsUrl())) {
      throw new IOException("this sandbox serves no metrics; start one with --operator");
    }
    out().println(Files.readString(folder.metricsUrl()));
    return 0;
  }

  @Command(name = "status", description = "List the sandbox's processes and their PIDs.")
  int status() throws IOException {
    Optional<ProcessIdentity> running = folder.running();
    if (running.isEmpty()) {
      return missing();
    }
    out().printf("%-28s %8d%n", "sandbox", running.get().pid());
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.path().resolve("pids"))) {
      for (Path file : files) {
        print(file.getFileName().toString(), file);
      }
    }
    Path nodes = folder.path().resolve("nodes");
    if (Files.isDirectory(nodes)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(nodes)) {
        for (Path node : found) {
          print(node.getFileName().toString(), node.resolve("machine.pid"));
        }
      }
    }
    return 0;
  }

  @Command(name = "package", description = "Serve a package directory as an image.")
  int offer(
      @Parameters(
              paramLabel = "IMAGE",
              description = "Image reference, such as example/motd:1.0.0.")
          String image,
      @Parameters(paramLabel = "DIR", description = "Package directory.") Path source)
      throws IOException {
    new ImageInbox(folder.imageInbox()).offer(image, source);
    return 0;
  }

  private void print(String name, Path pidFile) throws IOException {
    String pid =
        ProcessIdentity.read(pidFile)
            .filter(ProcessIdentity::alive)
            .map(process -> Long.toString(process.pid()))
            .orElse("stopped");
    out().printf("%-28s %8s%n", name, pid);
  }

  private int missing() {
    spec.commandLine()
        .getErr()
        .printf(
            "No sandbox is running in %s. Start one with ./nodewright sandbox up%n", folder.path());
    return 1;
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
