package io.nodewright.cli.cluster;

import io.nodewright.engine.lifecycle.Version;

/// Parses and compares operator version strings.
public final class OperatorVersion {

  private OperatorVersion() {}

  public static boolean isVersion(String text) {
    return Version.parse(text).isPresent();
  }

  /// The version with a leading `v`; empty if the text is not a version.
  public static String normalize(String text) {
    if (!isVersion(text)) {
      return "";
    }
    return text.startsWith("v") ? text : "v" + text;
  }

  /// Whether `left` is older than `right`. Both must be valid versions.
  public static boolean lower(String left, String right) {
    return Version.lower(left, right);
  }
}
