package io.nodewright.cli.plan;

import io.nodewright.cli.cluster.ApiFailure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects a plan's warnings, its suggestions and what it could not check.
final class PlanWarnings {
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> relayed = new LinkedHashSet<>();
  private final Set<String> unchecked = new LinkedHashSet<>();
  private final List<String> suggestions = new ArrayList<>();

  void warn(String message) {
    warnings.add(message);
  }

  /// Adds a warning from the API server. It is dropped if the plan produces the same warning
  /// itself.
  void relay(String message) {
    relayed.add(message);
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
    Set<String> found = warnings.stream().map(PlanWarnings::finding).collect(Collectors.toSet());
    return Stream.concat(
            warnings.stream(), relayed.stream().filter(each -> !found.contains(finding(each))))
        .toList();
  }

  /// The part of a warning used to detect duplicates. Omits the details after the semicolon, which
  /// may depend on the current time or be truncated by the API server, and node counts, which the
  /// webhook takes from a sample.
  private static String finding(String warning) {
    return warning.split(";| on \\d+ of \\d+ ", 2)[0];
  }

  List<String> unchecked() {
    return List.copyOf(unchecked);
  }

  void suggest(String message) {
    suggestions.add(message);
  }

  List<String> suggestions() {
    return List.copyOf(suggestions);
  }
}
