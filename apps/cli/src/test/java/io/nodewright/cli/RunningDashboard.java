package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/// `kubectl nodewright dashboard` as a process, started by the archive's launcher.
record RunningDashboard(InstalledPlugin.PluginProcess process, String url)
    implements AutoCloseable {

  static RunningDashboard start(Sandbox sandbox, String... flags) throws IOException {
    Path home = Files.createTempDirectory(sandbox.folder(), "plugin");
    InstalledPlugin.PluginProcess process =
        new InstalledPlugin(home)
            .start(
                "bin/kubectl-nodewright",
                Map.of("KUBECONFIG", sandbox.kubeconfig().toString(), "HOME", home.toString()),
                Stream.concat(Stream.of("dashboard"), Stream.of(flags)).toArray(String[]::new));
    Await.until(
        "the dashboard's address",
        Duration.ofMinutes(2),
        () -> process.stdout().endsWith("\n") || !process.isAlive());
    assertTrue(process.isAlive(), () -> process.awaitExit().err());
    return new RunningDashboard(process, process.stdout().strip());
  }

  @Override
  public void close() {
    process.interrupt();
    assertEquals(130, process.awaitExit().code());
  }
}
