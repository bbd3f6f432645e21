package io.nodewright.sandbox.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.nodewright.sandbox.process.LogTail;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// Reads a container's termination message according to its `terminationMessagePolicy`.
///
/// @param file the local path of the termination log
/// @param log the local path of the container's output
record TerminationMessage(Container container, Path file, Path log) {
  /// The kubelet's limit for the termination log, in bytes.
  private static final int MAX_FILE_BYTES = 4096;

  /// The kubelet's limit for `FallbackToLogsOnError`, in bytes.
  private static final int MAX_LOG_BYTES = 2048;

  private static final int MAX_LOG_LINES = 80;

  /// The message of a container that exited with `code`; may be empty.
  String read(int code) {
    String text = head();
    boolean fromLog =
        "FallbackToLogsOnError".equals(container.getTerminationMessagePolicy()) && code != 0;
    return text.isEmpty() && fromLog ? lastLines(LogTail.of(log, MAX_LOG_BYTES)) : text;
  }

  private static String lastLines(String text) {
    List<String> lines = Arrays.asList(text.split("(?<=\n)", -1));
    int from = Math.max(0, lines.size() - MAX_LOG_LINES);
    return String.join("", lines.subList(from, lines.size()));
  }

  private String head() {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }
}
