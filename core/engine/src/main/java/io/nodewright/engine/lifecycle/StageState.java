package io.nodewright.engine.lifecycle;

import java.util.Optional;

/// The state of a package's current stage.
public enum StageState {
  IN_PROGRESS("in_progress"),
  /// An attempt has failed and none has succeeded yet. The state stays while a retry runs.
  ERRORING("erroring"),
  COMPLETE("complete"),
  /// Only at stage `interrupt`: another package's Job performs the interrupt for this package too,
  /// and has not failed.
  SKIPPED("skipped"),
  /// Never written by the operator, but possible after a manual edit. Treated as not complete.
  UNKNOWN("unknown");

  private final String word;

  StageState(String word) {
    this.word = word;
  }

  /// The value in node annotations and the status.
  public String word() {
    return word;
  }

  /// Whether the stage is unfinished: neither complete nor covered by another package's interrupt.
  public boolean open() {
    return this != COMPLETE && this != SKIPPED;
  }

  /// Parses a [#word]; empty if it is unknown.
  public static Optional<StageState> of(String word) {
    for (StageState state : values()) {
      if (state.word.equals(word)) {
        return Optional.of(state);
      }
    }
    return Optional.empty();
  }
}
