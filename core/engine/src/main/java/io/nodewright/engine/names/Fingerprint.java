package io.nodewright.engine.names;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/// A 64-bit FNV-1a hash of a sequence of strings. It detects changes and is not cryptographic.
/// Results are stored in clusters, so the algorithm must not change.
public final class Fingerprint {
  private static final long OFFSET = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;

  private long hash = OFFSET;

  public Fingerprint() {}

  /// Hashes a string, followed by a newline as separator.
  public void add(String text) {
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * PRIME;
    }
    hash = (hash ^ '\n') * PRIME;
  }

  /// The hash as 16 hexadecimal digits.
  public String hex() {
    return HexFormat.of().toHexDigits(hash);
  }

  /// The text to hash for a list, such as `[a, b]`. Unlike text in messages, it never changes.
  public static String text(List<String> items) {
    return "[" + String.join(", ", items) + "]";
  }

  /// The text to hash for a number, which is the same at every scale.
  public static String text(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }

  /// The text to hash for a duration: ISO 8601, such as `PT1H30M`, as the JDK specifies it.
  public static String text(Duration duration) {
    return duration.toString();
  }
}
