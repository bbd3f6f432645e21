package io.nodewright.cli.plan;

import io.nodewright.cli.cluster.ApiFailure;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects a plan's warnings and what it could not check.
final class Notices {
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> unchecked = new LinkedHashSet<>();

  void warn(String message) {
    warnings.add(message);
  }

  void skip(String subject, String cause) {
    unchecked.add(subject + ": " + cause);
  }

  /// Runs a read. If it is forbidden, reports `subject` as unchecked and returns false.
  boolean tryRead(String subject, Runnable read) {
    try {
      read.run();
      return true;
    } catch (ApiFailure e) {
      if (!e.forbidden()) {
        throw e;
      }
      skip(subject, e.line());
      return false;
    }
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  List<String> unchecked() {
    return List.copyOf(unchecked);
  }
}
