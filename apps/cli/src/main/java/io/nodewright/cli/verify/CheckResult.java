package io.nodewright.cli.verify;

import io.nodewright.engine.lifecycle.PackageRef;
import java.util.Locale;

/// What `verify` knows about one package on one node.
///
/// @param message the output of the failed checks, or why they did not run
public record CheckResult(String node, PackageRef ref, Outcome outcome, String message) {

  public enum Outcome {
    CLEAN,
    DRIFTED,
    /// The check failed to run, its request could not be stored, or the host is not fully patched.
    UNKNOWN,
    /// The node cannot be checked in its present state.
    DECLINED,
    /// The operator has not answered.
    PENDING;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  CheckResult withMessage(String text) {
    return new CheckResult(node, ref, outcome, text);
  }
}
