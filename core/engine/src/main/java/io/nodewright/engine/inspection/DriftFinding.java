package io.nodewright.engine.inspection;

import java.time.Instant;

/// Whether a host still matches a package that has completed on it.
///
/// @param checked when the last recheck ended; [Instant#EPOCH] if none has
/// @param message the output of the failed checks, or why they could not run
/// @param remedy empty if no action is needed
/// @param since when a recheck first found this
public record DriftFinding(
    String node,
    String packageName,
    State state,
    Instant checked,
    String message,
    String remedy,
    Instant since,
    UpdateReport updates) {

  /// A finding of a package that reports no updates.
  public DriftFinding(
      String node,
      String packageName,
      State state,
      Instant checked,
      String message,
      String remedy) {
    this(node, packageName, state, checked, message, remedy, checked, UpdateReport.NONE);
  }

  public static final String CONDITION = "Drifted";

  /// In ascending order of severity.
  public enum State {
    CLEAN("Clean"),
    NOT_CHECKED("NotChecked"),
    /// Nothing can be repaired, but updates are held or not in effect, or a source was unreadable.
    NOT_FULLY_PATCHED("NotFullyPatched"),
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

    /// Whether the finding has a message for the user.
    public boolean notable() {
      return compareTo(NOT_CHECKED) > 0;
    }

    public boolean drifted() {
      return compareTo(UNKNOWN) > 0;
    }
  }
}
