package io.nodewright.sandbox.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// Runs short-lived commands, and formats commands for users to run.
public final class Commands {
  private Commands() {}

  /// Runs a command to completion and returns its combined stdout and stderr.
  ///
  /// @throws IOException if the exit code is not 0; the message includes the output
  public static String run(ProcessBuilder command) throws IOException {
    Process process = command.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int code = process.onExit().join().exitValue();
    if (code != 0) {
      throw new IOException(
          "%s exited with code %d:%n%s"
              .formatted(
                  Path.of(command.command().getFirst()).getFileName(), code, output.strip()));
    }
    return output;
  }

  /// Returns `path` as one shell word, quoted only if necessary.
  public static String quote(Path path) {
    String text = path.toString();
    return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
