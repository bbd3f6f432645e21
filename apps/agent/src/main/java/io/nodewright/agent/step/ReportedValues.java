package io.nodewright.agent.step;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Takes the lines `nodewright.NAME=VALUE` out of a step's stdout. They are for the operator, and
/// would displace the step's messages.
final class ReportedValues {
  private static final byte[] PREFIX = "nodewright.".getBytes(StandardCharsets.UTF_8);

  /// Leaves room for the result in a 4 KiB termination message.
  private static final int MAX_BYTES = 3072;

  private final OutputTail messages;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final List<String> values = new ArrayList<>();

  /// Reused, because garbage counts against the container's memory limit.
  private ByteBuffer others = ByteBuffer.allocate(0);

  private int room = MAX_BYTES;
  private boolean inMessage;

  ReportedValues(OutputTail messages) {
    this.messages = messages;
  }

  void append(byte[] bytes, int count) {
    if (others.capacity() < count + MAX_BYTES) {
      others = ByteBuffer.allocate(count + MAX_BYTES);
    }
    others.clear();
    for (int i = 0; i < count; i++) {
      int size = line.size();
      if (!inMessage
          && size < room
          && (size >= PREFIX.length || bytes[i] == PREFIX[size])
          && bytes[i] != '\n') {
        line.write(bytes[i]);
      } else if (bytes[i] != '\n' || !takeValue()) {
        if (size > 0) {
          others.put(line.toByteArray());
          line.reset();
        }
        others.put(bytes[i]);
        inMessage = bytes[i] != '\n';
      }
    }
    messages.append(others.array(), others.position());
  }

  private boolean takeValue() {
    if (line.size() == 0
        || !line.toString(StandardCharsets.UTF_8).matches("nodewright[.][a-z]+=.*")) {
      return false;
    }
    values.add(line.toString(StandardCharsets.UTF_8));
    room -= line.size();
    line.reset();
    return true;
  }

  /// Passes on a last line that has no line break.
  void finish() {
    messages.append(line.toByteArray(), line.size());
    line.reset();
  }

  List<String> lines() {
    return values;
  }
}
