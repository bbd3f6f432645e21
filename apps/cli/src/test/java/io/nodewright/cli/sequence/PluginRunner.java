package io.nodewright.cli.sequence;

import java.nio.file.Path;
import java.util.Optional;

/// Runs `kubectl nodewright`.
@FunctionalInterface
public interface PluginRunner {
  /// Returns the error output if the command fails.
  Optional<String> run(Path kubeconfig, String... arguments);
}
