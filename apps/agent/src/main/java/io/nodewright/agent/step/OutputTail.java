package io.nodewright.agent.step;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// Keeps the end of a step's output, however much the step prints.
final class OutputTail {
  private static final int MAX_BYTES = 1024;
  private static final int MAX_LINES = 5;

  private byte[] tail = new byte[0];
  private boolean truncated;

  /// A stream that writes to `target` and to this tail.
  OutputStream recording(OutputStream target) {
    return new FilterOutputStream(target) {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int count) throws IOException {
        append(bytes, offset, count);
        out.write(bytes, offset, count);
      }
    };
  }

  private void append(byte[] bytes, int offset, int count) {
    byte[] all = Arrays.copyOf(tail, tail.length + count);
    System.arraycopy(bytes, offset, all, tail.length, count);
    truncated |= all.length > MAX_BYTES;
    tail = Arrays.copyOfRange(all, Math.max(0, all.length - MAX_BYTES), all.length);
  }

  /// The last lines that are not blank, stripped. One that lost its beginning starts with `...`.
  List<String> lines() {
    List<String> lines =
        ((truncated ? "..." : "") + new String(tail, StandardCharsets.UTF_8))
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .toList();
    return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
  }
}
