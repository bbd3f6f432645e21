package io.nodewright.images.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Runs an external command to completion.
public record ChildProcess(List<String> command) {
  private static final int MAX_ERROR_CHARS = 2000;

  public ChildProcess {
    command = List.copyOf(command);
  }

  /// Returns the command's combined stdout and stderr.
  ///
  /// @throws IOException if it cannot be started or exits with a non-zero code; the message
  ///   includes the command and the end of its output
  public String run() throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C"); // the output is parsed
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      int status = process.waitFor();
      if (status != 0) {
        throw new IOException(
            "%s: exited with status %d: %s"
                .formatted(
                    String.join(" ", command),
                    status,
                    output.substring(Math.max(0, output.length() - MAX_ERROR_CHARS)).strip()));
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    return output;
  }
}
