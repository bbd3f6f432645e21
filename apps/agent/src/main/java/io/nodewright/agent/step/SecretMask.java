package io.nodewright.agent.step;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.nodewright.masking.Fragments;
import io.nodewright.masking.Masker;
import io.nodewright.masking.SensitiveForms;
import java.io.IOException;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.Stream;

/// Masks the values that came from Secrets and ConfigMaps in one stream of output, however it is
/// split into reads. Its strings hold one byte in each character, so that other output passes
/// unchanged.
final class SecretMask {
  /// Set by the operator: the comma-separated names of the variables that have a `secretKeyRef`.
  private static final String FROM_SECRETS = "NODEWRIGHT_SECRET_ENV";

  /// Likewise for `configMapKeyRef`. Only the agent has these values, so only it can mask them.
  private static final String FROM_CONFIG_MAPS = "NODEWRIGHT_CONFIG_MAP_ENV";

  private static final byte[] MASK = Masker.MASK.getBytes(ISO_8859_1);

  private final Fragments secrets;
  private final Sink sink;

  // The buffers are reused: garbage from a talkative step would grow the heap to its limit.
  private final StringBuilder pending = new StringBuilder();
  private final BitSet hidden = new BitSet();
  private final byte[] buffer = new byte[16 * 1024];

  /// How many characters of `pending` were already forwarded, and remain only as context.
  private int forwarded;

  private boolean inSecret;

  @FunctionalInterface
  interface Sink {
    void write(byte[] bytes, int count) throws IOException;
  }

  SecretMask(Fragments secrets, Sink sink) {
    this.secrets = secrets;
    this.sink = sink;
  }

  /// What to mask, given the agent's environment.
  static Fragments secretsIn(Map<String, String> environment) {
    return new Fragments(
        Stream.concat(
                names(environment, FROM_SECRETS)
                    .flatMap(name -> SensitiveForms.ofSecret(environment.getOrDefault(name, ""))),
                names(environment, FROM_CONFIG_MAPS)
                    .flatMap(
                        name -> SensitiveForms.ofSetting(name, environment.getOrDefault(name, ""))))
            .map(form -> new String(form.getBytes(UTF_8), ISO_8859_1)));
  }

  private static Stream<String> names(Map<String, String> environment, String list) {
    return Stream.of(environment.getOrDefault(list, "").split(",", -1))
        .filter(environment::containsKey);
  }

  /// Forwards masked output, but buffers the last bytes of an unfinished line, which may begin a
  /// secret.
  void write(byte[] bytes, int count) throws IOException {
    if (secrets.isEmpty()) {
      sink.write(bytes, count);
      return;
    }
    int endOfLine = forwarded;
    for (int i = 0; i < count; i++) {
      pending.append((char) Byte.toUnsignedInt(bytes[i]));
      if (bytes[i] == '\n' || bytes[i] == '\r') {
        endOfLine = pending.length();
      }
    }
    release(Math.max(endOfLine, pending.length() - Fragments.LENGTH));
  }

  /// Forwards the buffered bytes. Call at the end of the stream.
  void finish() throws IOException {
    release(pending.length());
  }

  private void release(int end) throws IOException {
    secrets.find(pending, forwarded, end, hidden);
    int filled = 0;
    for (int i = forwarded; i < end; i++) {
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
    forwarded = Math.min(end, Fragments.LOOK_BEHIND);
    BitSet rest = hidden.get(end - forwarded, pending.length());
    hidden.clear();
    hidden.or(rest);
    pending.delete(0, end - forwarded);
  }
}
