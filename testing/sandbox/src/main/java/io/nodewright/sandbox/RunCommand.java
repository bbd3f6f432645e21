package io.nodewright.sandbox;

import io.nodewright.sandbox.process.ProcessIdentity;
import io.nodewright.sandbox.process.ShutdownSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Runs a sandbox in the foreground until SIGINT or SIGTERM.
@Command(name = "run", description = "Run a sandbox in the foreground. Prints READY when it is up.")
final class RunCommand implements Callable<Integer> {
  /// The agent image that a sandbox without an operator provides, so that users can run their own
  /// operator against it.
  private static final String AGENT_IMAGE = "nodewright.local/agent:0.21.0";

  @Mixin private SandboxCliOptions size = new SandboxCliOptions();

  private final SandboxFolder folder;

  RunCommand(SandboxFolder folder) {
    this.folder = folder;
  }

  @Override
  public Integer call() throws IOException {
    SandboxOptions options = size.in(folder.path());
    folder.stopAll();
    Files.createDirectories(folder.path());
    Files.setPosixFilePermissions(folder.path(), PosixFilePermissions.fromString("rwx------"));
    ProcessIdentity.running(ProcessHandle.current().pid()).orElseThrow().write(folder.pidFile());
    try (ShutdownSignal shutdown = new ShutdownSignal()) {
      try (Sandbox sandbox = Sandbox.start(options)) {
        run(sandbox, shutdown);
      } finally {
        Files.deleteIfExists(folder.ready());
        Files.deleteIfExists(folder.pidFile());
      }
    }
    return 0;
  }

  private void run(Sandbox sandbox, ShutdownSignal shutdown) throws IOException {
    for (Map.Entry<String, Path> entry : size.packages().entrySet()) {
      sandbox.images().addPackage(entry.getKey(), entry.getValue());
    }
    if (!size.operator()) {
      sandbox.installCrds();
      sandbox.createNamespace(OperatorProcess.NAMESPACE);
      sandbox.images().addAgent(AGENT_IMAGE);
      serve(shutdown);
      return;
    }
    try (OperatorProcess operator =
        ChartRelease.install(sandbox, size.chartValues()).startOperator()) {
      if (!operator.metricsAddress().equals("0")) {
        Files.writeString(folder.metricsUrl(), "https://" + operator.metricsAddress() + "/metrics");
      }
      serve(shutdown);
      operator.kill(); // the cluster stops too, so the lease need not be released
    }
  }

  private void serve(ShutdownSignal shutdown) throws IOException {
    Files.writeString(folder.ready(), ProcessHandle.current().pid() + "\n");
    System.out.println("READY");
    shutdown.await();
  }
}
