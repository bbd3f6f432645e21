package io.nodewright.cli.dashboard;

import io.nodewright.engine.status.Status;
import java.util.Comparator;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// How a status is displayed. A node in several rollouts shows the status that comes first in this
/// enum.
enum StatusStyle {
  ERRORING("Erroring"),
  BLOCKED("Blocked"),
  IN_PROGRESS("In progress"),
  PAUSED("Paused"),
  WAITING("Waiting"),
  UNKNOWN("Unknown"),
  COMPLETE("Complete"),
  DISABLED("Disabled");

  private final String label;
  private final String key = name().toLowerCase(Locale.ROOT);

  StatusStyle(String label) {
    this.label = label;
  }

  static StatusStyle of(Status status) {
    return switch (status) {
      case ERRORING -> ERRORING;
      case BLOCKED -> BLOCKED;
      case IN_PROGRESS -> IN_PROGRESS;
      case PAUSED -> PAUSED;
      case WAITING -> WAITING;
      case UNKNOWN -> UNKNOWN;
      case COMPLETE -> COMPLETE;
      case DISABLED -> DISABLED;
    };
  }

  /// Counts each status that occurs, in the order of a progress bar: complete first.
  static SortedMap<StatusStyle, Integer> count(Stream<StatusStyle> statuses) {
    SortedMap<StatusStyle, Integer> counts =
        new TreeMap<>(
            Comparator.comparing((StatusStyle each) -> each != COMPLETE)
                .thenComparing(Comparator.naturalOrder()));
    statuses.forEach(each -> counts.merge(each, 1, Integer::sum));
    return counts;
  }

  String label() {
    return label;
  }

  /// The status's name as a CSS class and as a URL parameter value.
  String key() {
    return key;
  }
}
