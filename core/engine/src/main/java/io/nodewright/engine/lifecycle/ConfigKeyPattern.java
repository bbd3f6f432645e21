package io.nodewright.engine.lifecycle;

import java.util.Collection;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Matches the keys of `configInterrupts` against `configMap` keys. The only wildcard is `*`, which
/// matches any sequence of characters.
public final class ConfigKeyPattern {

  /// The prefix of the keys from [#ofVersion]. No real ConfigMap key can start with it, because of
  /// the colon.
  private static final String VERSION_PREFIX = "version:";

  private static final String EXCEPT_PREFIX = "except:";

  private ConfigKeyPattern() {}

  /// A pattern for every key that none of `patterns` matches.
  public static String allExcept(Collection<String> patterns) {
    return patterns.isEmpty() ? "*" : EXCEPT_PREFIX + String.join(",", new TreeSet<>(patterns));
  }

  /// A synthetic config key that counts as changed when a rollback removes this version from a
  /// host. The version's interrupt is then tracked like a config interrupt. No wildcard matches the
  /// key.
  public static String ofVersion(String version) {
    return VERSION_PREFIX + version;
  }

  public static boolean isOfVersion(String key) {
    return key.startsWith(VERSION_PREFIX);
  }

  public static boolean matches(String pattern, String key) {
    if (pattern.startsWith(EXCEPT_PREFIX) && !isOfVersion(key)) {
      return Stream.of(pattern.substring(EXCEPT_PREFIX.length()).split(",", -1))
          .noneMatch(each -> matchesGlob(each, key));
    }
    return matchesGlob(pattern, key);
  }

  private static boolean matchesGlob(String pattern, String key) {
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
