package io.nodewright.systemtest.chart;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs kubectl as a sandbox's administrator.
///
/// @param directory contains kubectl
record Kubectl(Path directory, Sandbox sandbox, String namespace) {

  static Kubectl of(Sandbox sandbox, String namespace) throws IOException {
    return new Kubectl(
        KubeBinaries.of(System.getenv()).provide(KubeProgram.ALL), sandbox, namespace);
  }

  /// Returns the output of a command that must succeed.
  String run(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                directory.resolve("kubectl").toString(),
                "--kubeconfig=" + sandbox.kubeconfig(),
                "--cache-dir=" + sandbox.folder().resolve("kubectl-cache"),
                "--namespace=" + namespace));
    command.addAll(List.of(arguments));
    try {
      return Commands.run(new ProcessBuilder(command)).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
