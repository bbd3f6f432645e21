package io.nodewright.sandbox.demo;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.ChildProcesses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/// Runs `kubectl nodewright dashboard` for the demo's cluster, until this JVM exits.
final class DashboardProcess {

  private DashboardProcess() {}

  /// Starts the dashboard and returns its URL. Returns empty if the system property
  /// `nodewright.plugin` (the plugin's path, set by `./nodewright`) is missing.
  static Optional<String> start(Sandbox sandbox) throws IOException {
    String plugin = System.getProperty("nodewright.plugin");
    if (plugin == null) {
      return Optional.empty();
    }
    Path log = sandbox.folder().resolve("logs/dashboard.log");
    Process process =
        ChildProcesses.start(
            new ProcessBuilder(plugin, "dashboard", "--kubeconfig", sandbox.kubeconfig().toString())
                .redirectError(log.toFile()));
    String address = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (address == null) {
      throw new IOException("the dashboard did not start; see " + log);
    }
    return Optional.of(address);
  }
}
