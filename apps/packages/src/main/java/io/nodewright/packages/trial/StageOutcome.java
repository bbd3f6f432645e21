package io.nodewright.packages.trial;

import java.util.List;

/// The result of one stage of a trial run.
///
/// @param stage its display name, such as `config change`
/// @param calls the invocations of stubbed programs, such as `systemctl daemon-reload`
/// @param message why the stage failed or was skipped, with any step output. If it passed, the
///   result of an inspection, or empty.
public record StageOutcome(
    String stage, Verdict verdict, List<FileChange> changes, List<String> calls, String message) {

  public enum Verdict {
    PASSED,
    FAILED,
    /// The stage succeeded, but a rerun changed files or an uninstall did not restore the host.
    NOT_CLEAN,
    /// The stage was skipped.
    LEFT_OUT
  }

  public StageOutcome {
    changes = List.copyOf(changes);
    calls = List.copyOf(calls);
  }

  boolean shouldContinue() {
    return verdict != Verdict.FAILED;
  }

  /// Whether the stage passed or was skipped.
  public boolean good() {
    return verdict == Verdict.PASSED || verdict == Verdict.LEFT_OUT;
  }
}
