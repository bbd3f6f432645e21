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
record RunningDashboard(Program.Running process, String url) implements AutoCloseable {

  static RunningDashboard start(Sandbox sandbox, String... flags) throws IOException {
    Path home = Files.createTempDirectory(sandbox.folder(), "plugin");
    Program.Running process =
        new Program(home)
            .start(
                "bin/kubectl-nodewright",
                Map.of("KUBECONFIG", sandbox.kubeconfig().toString(), "HOME", home.toString()),
                Stream.concat(Stream.of("dashboard"), Stream.of(flags)).toArray(String[]::new));
    Await.until(
        "the dashboard's address",
        Duration.ofMinutes(2),
        () -> process.seen().endsWith("\n") || !process.runs());
    assertTrue(process.runs(), () -> process.end().err());
    return new RunningDashboard(process, process.seen().strip());
  }

  @Override
  public void close() {
    process.interrupt();
    assertEquals(130, process.end().code());
  }
}
