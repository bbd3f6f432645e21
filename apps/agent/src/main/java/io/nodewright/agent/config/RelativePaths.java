package io.nodewright.agent.config;

public final class RelativePaths {

  private RelativePaths() {}

  /// Whether a path stays below the directory it is relative to: it is not empty or absolute, and
  /// does not escape with `..`. The check is lexical and does not resolve symlinks.
  public static boolean isLocal(String path) {
    if (path.isEmpty() || path.startsWith("/")) {
      return false;
    }
    int depth = 0;
    for (String component : path.split("/", -1)) {
      if (component.equals("..")) {
        depth--;
      } else if (!component.isEmpty() && !component.equals(".")) {
        depth++;
      }
      if (depth < 0) {
        return false;
      }
    }
    return depth > 0;
  }
}
