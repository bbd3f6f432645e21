package io.nodewright.engine.configgate;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// The API server's limits on ConfigMap data. An edit that exceeds them is held back before it
/// affects any node.
public final class ConfigBounds {

  static final int MAX_BYTES = 1024 * 1024;

  private static final int MAX_KEY_LENGTH = 253;

  private ConfigBounds() {}

  /// A message that says why the API server would reject the data; empty if it is valid.
  public static Optional<String> problem(SortedMap<String, String> data) {
    long bytes = 0;
    for (Map.Entry<String, String> entry : data.entrySet()) {
      if (!legal(entry.getKey())) {
        return Optional.of("configMap key \"" + entry.getKey() + "\" is not a valid ConfigMap key");
      }
      bytes += bytes(entry.getValue());
    }
    return bytes > MAX_BYTES
        ? Optional.of("configMap has %d bytes; the limit is %d".formatted(bytes, MAX_BYTES))
        : Optional.empty();
  }

  private static boolean legal(String key) {
    return !key.isEmpty()
        && key.length() <= MAX_KEY_LENGTH
        && !key.equals(".")
        && !key.startsWith("..")
        && key.chars().allMatch(ConfigBounds::legal);
  }

  private static boolean legal(int c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || c == '-'
        || c == '_'
        || c == '.';
  }

  private static long bytes(String text) {
    return text.codePoints().mapToLong(ConfigBounds::bytes).sum();
  }

  private static int bytes(int codePoint) {
    if (codePoint < 0x80) {
      return 1;
    }
    if (codePoint < 0x800) {
      return 2;
    }
    return codePoint < 0x10000 ? 3 : 4;
  }
}
