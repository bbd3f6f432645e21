package io.nodewright.engine.lifecycle;

import java.util.Optional;
import java.util.stream.Stream;

/// A Job that examines a package on a host without changing the host.
public enum Inspection {
  /// Not an inspection: the Job runs a stage or an interrupt.
  NONE(""),
  PREFLIGHT("preflight"),
  /// The `needs-interrupt` step, before the first stage.
  NEEDS_INTERRUPT("needs-interrupt"),
  /// The `needs-interrupt` step again, after `config`.
  STILL_NEEDS_INTERRUPT("still-needs-interrupt"),
  RECHECK("recheck");

  private final String word;

  Inspection(String word) {
    this.word = word;
  }

  /// The value in Job names, labels and node annotations.
  public String word() {
    return word;
  }

  /// Parses a [#word]; empty if it names no inspection.
  public static Optional<Inspection> of(String word) {
    return Stream.of(values()).filter(each -> each != NONE && each.word.equals(word)).findFirst();
  }
}
