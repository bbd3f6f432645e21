package io.nodewright.sandbox.demo;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs `kubectl nodewright` against the demo's cluster.
record DemoPlugin(String path, Sandbox sandbox) {

  /// Empty without the system property `nodewright.plugin`, which `./nodewright` sets.
  static Optional<DemoPlugin> find(Sandbox sandbox) {
    return Optional.ofNullable(System.getProperty("nodewright.plugin"))
        .map(path -> new DemoPlugin(path, sandbox));
  }

  /// Starts the dashboard, which runs until this JVM exits, and returns its URL.
  String startDashboard() throws IOException {
    Path log = sandbox.folder().resolve("logs/dashboard.log");
    Process process = ChildProcesses.start(command("dashboard").redirectError(log.toFile()));
    String address = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (address == null) {
      throw new IOException("the dashboard did not start; see " + log);
    }
    return address;
  }

  void undo(String nodeWright) throws IOException {
    Commands.run(command("rollout", "undo", nodeWright, "--yes"));
  }

  private ProcessBuilder command(String... arguments) {
    List<String> words = new ArrayList<>(List.of(path));
    words.addAll(List.of(arguments));
    words.add("--kubeconfig=" + sandbox.kubeconfig());
    return new ProcessBuilder(words);
  }
}
