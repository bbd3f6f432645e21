package io.nodewright.bench;

import io.nodewright.sandbox.process.SourceCheckout;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The `--program` option, which names the packaged kubectl plugin that a benchmark runs.
final class PluginOption {

  @Option(
      names = "--program",
      paramLabel = "FILE",
      description = "The executable (default: ${DEFAULT-VALUE}).")
  Path program = Path.of("dist/kubectl-nodewright-linux-amd64/bin/kubectl-nodewright");

  Path executable() {
    return SourceCheckout.root().resolve(program);
  }

  /// Whether the plugin exists. If not, prints how to build it.
  boolean check() {
    boolean built = Files.isExecutable(executable());
    if (!built) {
      System.err.println(executable() + " not found; build it with: ./nodewright dist");
    }
    return built;
  }
}
