package io.nodewright.agent.step;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// Masks the values that came from Secrets in one stream of output, however it is split into reads.
/// Its strings hold one byte in each character, so that other output passes unchanged.
final class SecretMask {
  /// Set by the operator: the comma-separated names of the variables that have a `secretKeyRef`.
  private static final String NAMES = "NODEWRIGHT_SECRET_ENV";

  /// Shorter secrets, such as a line with only `{`, are not masked: they would match other output.
  private static final int MIN_LENGTH = 4;

  private static final byte[] MASK = "*****".getBytes(StandardCharsets.US_ASCII);

  private final List<String> secrets = new ArrayList<>();
  private final Sink sink;

  // The buffers are reused: garbage from a talkative step would grow the heap to its limit.
  private final StringBuilder pending = new StringBuilder();
  private final BitSet hidden = new BitSet();
  private final byte[] buffer = new byte[16 * 1024];
  private boolean inSecret;

  @FunctionalInterface
  interface Sink {
    void write(byte[] bytes, int count) throws IOException;
  }

  SecretMask(Map<String, String> environment, Sink sink) {
    this.sink = sink;
    for (String name : environment.getOrDefault(NAMES, "").split(",", -1)) {
      // Mask each line of a secret separately, because a step may indent it or print only part.
      for (String line : environment.getOrDefault(name, "").split("\n", -1)) {
        byte[] bytes = line.strip().getBytes(StandardCharsets.UTF_8);
        if (bytes.length >= MIN_LENGTH) {
          secrets.add(new String(bytes, StandardCharsets.ISO_8859_1));
        }
      }
    }
  }

  /// Forwards masked output, but buffers trailing bytes that may be the start of a secret.
  void write(byte[] bytes, int count) throws IOException {
    if (secrets.isEmpty()) {
      sink.write(bytes, count);
      return;
    }
    for (int i = 0; i < count; i++) {
      pending.append((char) Byte.toUnsignedInt(bytes[i]));
    }
    int safe = pending.length();
    for (String secret : secrets) {
      for (int at = pending.indexOf(secret); at >= 0; at = pending.indexOf(secret, at + 1)) {
        hidden.set(at, at + secret.length());
      }
      safe = Math.min(safe, startOfIncomplete(secret));
    }
    release(safe);
  }

  /// Forwards the buffered bytes. Call at the end of the stream.
  void finish() throws IOException {
    release(pending.length());
  }

  private int startOfIncomplete(String secret) {
    int at = Math.max(0, pending.length() - secret.length() + 1);
    while (!restBegins(secret, at)) {
      at++;
    }
    return at;
  }

  private boolean restBegins(String secret, int from) {
    int at = from;
    while (at < pending.length() && pending.charAt(at) == secret.charAt(at - from)) {
      at++;
    }
    return at == pending.length();
  }

  private void release(int end) throws IOException {
    int filled = 0;
    for (int i = 0; i < end; i++) {
      if (!hidden.get(i)) {
        buffer[filled++] = (byte) pending.charAt(i);
      } else if (!inSecret) {
        System.arraycopy(MASK, 0, buffer, filled, MASK.length);
        filled += MASK.length;
      }
      inSecret = hidden.get(i);
      if (i == end - 1 || filled + MASK.length > buffer.length) {
        sink.write(buffer, filled);
        filled = 0;
      }
    }
    BitSet rest = hidden.get(end, pending.length());
    hidden.clear();
    hidden.or(rest);
    pending.delete(0, end);
  }
}
