package io.nodewright.engine.status;

import java.util.Optional;

/// The status of a NodeWright, or of one of its nodes.
public enum Status {
  COMPLETE("complete"),
  BLOCKED("blocked"),
  WAITING("waiting"),
  DISABLED("disabled"),
  PAUSED("paused"),
  IN_PROGRESS("in_progress"),
  ERRORING("erroring"),
  UNKNOWN("unknown");

  private final String word;

  Status(String word) {
    this.word = word;
  }

  /// The value in node annotations, node labels and the NodeWright's status.
  public String word() {
    return word;
  }

  /// Parses a [#word]; empty if it is unknown.
  public static Optional<Status> of(String word) {
    for (Status status : values()) {
      if (status.word.equals(word)) {
        return Optional.of(status);
      }
    }
    return Optional.empty();
  }
}
