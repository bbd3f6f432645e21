package io.nodewright.engine.names;

import java.util.HexFormat;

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
}
