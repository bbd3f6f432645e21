package io.nodewright.engine.inspection;

import java.time.Instant;

/// Whether a host still matches a package that has completed on it.
///
/// @param checked when the last recheck ended; [Instant#EPOCH] if none has
/// @param message the output of the failed checks, or why they could not run
/// @param remedy empty if no action is needed
public record DriftFinding(
    String node, String packageName, State state, Instant checked, String message, String remedy) {
  public static final String CONDITION = "Drifted";

  /// In ascending order of severity.
  public enum State {
    CLEAN("Clean"),
    NOT_CHECKED("NotChecked"),
    /// The check could not run, or is overdue.
    UNKNOWN("CheckFailed"),
    /// A repair is running, or is waiting to start.
    REPAIRING("Repairing"),
    DRIFTED("DriftDetected"),
    REPAIRS_EXHAUSTED("RepairsExhausted");

    private final String word;

    State(String word) {
      this.word = word;
    }

    /// The reason of the `Drifted` condition.
    public String word() {
      return word;
    }

    public boolean drifted() {
      return compareTo(UNKNOWN) > 0;
    }
  }
}
