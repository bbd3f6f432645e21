package io.nodewright.sandbox;

import java.util.List;

/// Finds the warning that the operator logs when a live read corrects its cache. Unless a watch was
/// silent for a minute, the warning reveals a bug that the operator has hidden by recovering.
public final class CacheCorrectionLog {
  private static final String WARNING = "corrected a stale cache entry";

  private CacheCorrectionLog() {}

  /// The lines of `log` that report a correction.
  public static List<String> lines(String log) {
    return log.lines().filter(line -> line.contains(WARNING)).toList();
  }
}
