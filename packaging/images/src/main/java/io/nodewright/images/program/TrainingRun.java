package io.nodewright.images.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Starts and waits for the process of an AOT training run.
final class TrainingRun {
  private static final int WITHIN_SECONDS = 180;

  private static final int MAX_ERROR_CHARS = 2000;

  private TrainingRun() {}

  /// The end of the log, for an error message.
  static String logTail(Path log) throws IOException {
    String all = Files.readString(log);
    return all.substring(Math.max(0, all.length() - MAX_ERROR_CHARS));
  }

  /// Starts the command with only the given environment, and redirects its output to `log`.
  static Process start(List<String> command, Map<String, String> environment, Path log)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().clear();
    builder.environment().put("LANG", "C.UTF-8"); // Java needs it for non-ASCII paths
    builder.environment().putAll(environment);
    return builder.start();
  }

  /// Waits for the process to write its cache and exit. Kills it after a timeout.
  static void awaitEnd(Process process) throws IOException {
    try {
      if (!process.waitFor(WITHIN_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IOException("AOT training did not finish within " + WITHIN_SECONDS + " s");
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
