package io.nodewright.sandbox;

import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.HostPrograms;
import io.nodewright.sandbox.process.LogTail;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// Starts a sandbox in the background.
@Command(
    name = "up",
    description = {
      "Start a sandbox in the background and wait until it is ready.",
      "A running sandbox is left unchanged. A crashed one restarts with its data."
    })
final class UpCommand implements Callable<Integer> {
  private static final int LOG_BYTES = 3000;

  @Spec private CommandSpec spec;
  @Mixin private SandboxCliOptions size = new SandboxCliOptions();

  private final SandboxFolder folder;

  UpCommand(SandboxFolder folder) {
    this.folder = folder;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    SandboxOptions options = size.in(folder.path());
    PrintWriter err = spec.commandLine().getErr();
    if (folder.running().isPresent()) {
      err.println(
          "A sandbox is already running. To change its options, run ./nodewright sandbox down first.");
    } else {
      // Install the programs in this foreground process, so that the user sees the progress.
      options.provideBinaries();
      if (size.operator()) {
        ChartRelease.provideHelm();
      }
      err.printf("Starting Kubernetes %s in %s%n", options.kubernetes(), folder.path());
      folder.stopAll();
      if (!ready(start())) {
        throw new IOException(
            "startup failed; last lines of %s:%n%s"
                .formatted(folder.log(), LogTail.of(folder.log(), LOG_BYTES).strip()));
      }
      err.println("Ready. For kubectl, Helm and the plugin, run: eval \"$(./nodewright env)\"");
    }
    spec.commandLine().getOut().println("export KUBECONFIG=" + Commands.quote(folder.kubeconfig()));
    return 0;
  }

  private Process start() throws IOException {
    Files.createDirectories(folder.log().getParent());
    List<String> command =
        new ArrayList<>(
            List.of(
                HostPrograms.path("setsid"),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx384m",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                SandboxMain.class.getName(),
                "run"));
    if (size.operator()) {
      command.add(2, "-Dproject.root=" + SourceCheckout.root());
    }
    List<String> arguments = spec.root().commandLine().getParseResult().expandedArgs();
    command.addAll(arguments.subList(1, arguments.size()));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("NODEWRIGHT_SANDBOX_DIR", folder.path().toString());
    return builder
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.to(folder.log().toFile()))
        .start();
  }

  private boolean ready(Process started) throws InterruptedException {
    while (!Files.exists(folder.ready())) {
      if (started.waitFor(100, TimeUnit.MILLISECONDS)) {
        return false;
      }
    }
    return true;
  }
}
