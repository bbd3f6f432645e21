package io.nodewright.agent.report;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;

/// The agent's log on stderr. Each message is one line: `time=<RFC 3339 UTC>
/// level=<INFO|WARN|ERROR> msg="…" key="…"`. Control characters are escaped, but quotes in the
/// message are not, so that users can search for the exact text.
public final class AgentLog {

  private static final int TERMINATION_LOG_BYTES = 4096;

  private final OutputStream stderr;
  private final InstantSource clock;
  private final Path terminationLog;

  /// Creates a log on the given stream.
  ///
  /// @param terminationLog normally `/dev/termination-log`; written only if it exists
  public AgentLog(OutputStream stderr, InstantSource clock, Path terminationLog) {
    this.stderr = stderr;
    this.clock = clock;
    this.terminationLog = terminationLog;
  }

  public void info(String text, LogField... details) {
    line("INFO", text, List.of(details));
  }

  public void warn(String text, LogField... details) {
    line("WARN", text, List.of(details));
  }

  /// Logs an error that does not end the run, such as a corrupt history file.
  public void error(String text, LogField... details) {
    line("ERROR", text, List.of(details));
  }

  /// Logs the cause of a failed run, and writes it to the container's termination log.
  public void failed(AgentFailure failure) {
    line("ERROR", failure.text(), failure.details());
    StringBuilder cause = new StringBuilder(LineEscaper.of(failure.text()));
    append(cause, failure.essentials());
    terminationMessage(cause.toString());
  }

  /// Sets the message that the kubelet copies to the container's status.
  public void terminationMessage(String text) {
    if (!Files.exists(terminationLog)) {
      return;
    }
    try {
      Files.write(
          terminationLog,
          cut(text),
          StandardOpenOption.WRITE,
          StandardOpenOption.TRUNCATE_EXISTING);
    } catch (IOException e) {
      warn("the termination log could not be written", LogField.of("cause", IoErrorMessages.of(e)));
    }
  }

  /// Prints text without the log format, for usage errors.
  public void plain(String text) {
    print(text + "\n");
  }

  private void line(String level, String text, List<LogField> details) {
    StringBuilder line = new StringBuilder(160);
    line.append("time=").append(UtcTime.rfc3339(clock.instant()));
    line.append(" level=").append(level).append(" msg=\"").append(LineEscaper.of(text)).append('"');
    append(line, details);
    print(line.append('\n').toString());
  }

  private void print(String text) {
    try {
      stderr.write(text.getBytes(StandardCharsets.UTF_8));
      stderr.flush();
    } catch (IOException e) {
      // stderr is closed. The exit code and the termination log still report the outcome.
      return;
    }
  }

  private static void append(StringBuilder line, List<LogField> details) {
    for (LogField detail : details) {
      String value = detail.value().replace("\\", "\\\\").replace("\"", "\\\"");
      line.append(' ').append(detail.key()).append("=\"").append(LineEscaper.of(value)).append('"');
    }
  }

  /// Truncates to at most 4096 bytes of UTF-8 without splitting a character.
  private static byte[] cut(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int end = Math.min(bytes.length, TERMINATION_LOG_BYTES);
    while (end < bytes.length && end > 0 && (bytes[end] & 0xc0) == 0x80) {
      end--;
    }
    return Arrays.copyOf(bytes, end);
  }
}
