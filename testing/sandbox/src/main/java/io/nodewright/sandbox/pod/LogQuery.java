package io.nodewright.sandbox.pod;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// The options of a container log request.
record LogQuery(boolean follow, boolean previous, long tailLines, long limitBytes) {
  private static final Duration POLL = Duration.ofMillis(250);
  private static final int BUFFER_BYTES = 65_536;

  /// @throws IllegalArgumentException for options that need timestamps
  static LogQuery parse(URI request) {
    Map<String, String> options = new HashMap<>();
    for (String option : Objects.requireNonNullElse(request.getQuery(), "").split("&", -1)) {
      String[] pair = option.split("=", 2);
      options.put(pair[0], pair[pair.length - 1]);
    }
    if (Stream.of("timestamps", "sinceSeconds", "sinceTime").anyMatch(options::containsKey)) {
      throw new IllegalArgumentException(
          "sandbox logs have no timestamps; omit --timestamps, --since and --since-time");
    }
    String unlimited = Long.toString(Long.MAX_VALUE);
    return new LogQuery(
        "true".equals(options.get("follow")),
        "true".equals(options.get("previous")),
        Long.parseLong(options.getOrDefault("tailLines", unlimited)),
        Long.parseLong(options.getOrDefault("limitBytes", unlimited)));
  }

  /// Copies the requested part of `file`. With `follow`, keeps copying while `running` is true.
  void copy(Path file, OutputStream out, BooleanSupplier running)
      throws IOException, InterruptedException {
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
      log.seek(tailLines >= log.length() ? 0 : startOfTail(log));
      byte[] buffer = new byte[BUFFER_BYTES];
      long remaining = limitBytes;
      boolean growing = follow;
      while (remaining > 0) {
        int count = log.read(buffer, 0, (int) Math.min(buffer.length, remaining));
        if (count > 0) {
          out.write(buffer, 0, count);
          remaining -= count;
        } else if (growing) {
          out.flush();
          Thread.sleep(POLL);
          growing = running.getAsBoolean();
        } else {
          return;
        }
      }
    }
  }

  private long startOfTail(RandomAccessFile log) throws IOException {
    long start = log.length();
    long lines = 0;
    while (lines < tailLines && --start > 0) {
      log.seek(start - 1);
      if (log.read() == '\n') {
        lines++;
      }
    }
    return start;
  }
}
