package io.nodewright.agent.step;

import java.nio.charset.StandardCharsets;
import java.util.List;

/// Keeps the end of a step's output, however much the step prints.
final class OutputTail {
  private static final int MAX_BYTES = 1024;
  private static final int MAX_LINES = 5;
  private static final String ANSI_ESCAPE = "\\e\\[[0-9;?]*[A-Za-z]";

  private final byte[] tail = new byte[MAX_BYTES];
  private int length;
  private boolean truncated;

  void append(byte[] bytes, int count) {
    int added = Math.min(count, MAX_BYTES);
    int kept = Math.min(length, MAX_BYTES - added);
    truncated |= length + count > MAX_BYTES;
    System.arraycopy(tail, length - kept, tail, 0, kept);
    System.arraycopy(bytes, count - added, tail, kept, added);
    length = kept + added;
  }

  /// The last lines that are not blank, stripped. One that lost its beginning starts with `...`.
  List<String> lines() {
    List<String> lines =
        ((truncated ? "..." : "") + new String(tail, 0, length, StandardCharsets.UTF_8))
            .lines()
            .map(line -> line.replaceAll(ANSI_ESCAPE, "").strip())
            .filter(line -> !line.isEmpty())
            .toList();
    return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
  }
}
