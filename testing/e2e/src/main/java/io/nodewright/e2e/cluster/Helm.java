package io.nodewright.e2e.cluster;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs Helm against the test cluster.
///
/// @param home the directory for Helm's cache, configuration and data
public record Helm(Path program, Path kubeconfig, Path home) {
  /// Runs Helm and returns its output.
  public String run(List<String> arguments) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "/usr/bin/env",
                "KUBECONFIG=" + kubeconfig,
                "HELM_CACHE_HOME=" + home,
                "HELM_CONFIG_HOME=" + home,
                "HELM_DATA_HOME=" + home,
                program.toString()));
    words.addAll(arguments);
    return new ChildProcess(words).run();
  }
}
