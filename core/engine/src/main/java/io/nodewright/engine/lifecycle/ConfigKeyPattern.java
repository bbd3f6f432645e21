package io.nodewright.engine.lifecycle;

/// Matches the keys of `configInterrupts` against `configMap` keys. The only wildcard is `*`, which
/// matches any sequence of characters.
public final class ConfigKeyPattern {

  /// No ConfigMap key can start with this, because of the colon.
  private static final String VERSION_PREFIX = "version:";

  private ConfigKeyPattern() {}

  /// The key that counts as changed when a rollback takes this version off a host. The version's
  /// interrupt is then owed like a config interrupt. No wildcard matches the key.
  public static String ofVersion(String version) {
    return VERSION_PREFIX + version;
  }

  public static boolean isOfVersion(String key) {
    return key.startsWith(VERSION_PREFIX);
  }

  public static boolean matches(String pattern, String key) {
    String[] parts = pattern.split("\\*", -1);
    if (parts.length == 1 || isOfVersion(key)) {
      return pattern.equals(key);
    }
    String first = parts[0];
    String last = parts[parts.length - 1];
    if (key.length() < first.length() + last.length()
        || !key.startsWith(first)
        || !key.endsWith(last)) {
      return false;
    }
    int from = first.length();
    int end = key.length() - last.length();
    for (int i = 1; i < parts.length - 1; i++) {
      int at = key.indexOf(parts[i], from);
      if (at < 0 || at + parts[i].length() > end) {
        return false;
      }
      from = at + parts[i].length();
    }
    return true;
  }
}
