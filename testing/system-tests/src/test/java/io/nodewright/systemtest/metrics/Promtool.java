package io.nodewright.systemtest.metrics;

import io.nodewright.sandbox.binaries.DebianPackages;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs `promtool`, the Prometheus tool that validates metrics and rules.
final class Promtool {

  private final Path program;

  Promtool() throws IOException {
    // Until Debian 12 it is part of the prometheus package.
    program =
        DebianPackages.available()
            ? DebianPackages.program("promtool", "prometheus")
            : fromSource();
  }

  private static Path fromSource() throws IOException {
    return KubeBinaries.of(System.getenv())
        .provide(List.of(KubeProgram.PROMTOOL))
        .resolve(KubeProgram.PROMTOOL.name());
  }

  /// The exit status and the combined stdout and stderr.
  record Result(int status, String output) {}

  Result checkMetrics(String scrape) throws IOException {
    return run(scrape, List.of("check", "metrics"));
  }

  Result checkRules(Path rules) throws IOException {
    return run("", List.of("check", "rules", rules.toString()));
  }

  Result testRules(Path tests) throws IOException {
    return run("", List.of("test", "rules", tests.toString()));
  }

  private Result run(String in, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(arguments);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream out = process.getOutputStream()) {
      out.write(in.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      return new Result(process.waitFor(), output);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
