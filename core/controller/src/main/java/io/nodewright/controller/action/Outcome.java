package io.nodewright.controller.action;

/// How one action ended.
sealed interface Outcome {

  /// The action succeeded or was unnecessary.
  ///
  /// @param changed whether the next snapshot may differ
  record Done(boolean changed) implements Outcome {}

  /// The action cannot proceed, so its sequence ends.
  ///
  /// @param why for the log
  record Ended(String why) implements Outcome {}

  /// Something changed.
  Outcome DONE = new Done(true);

  /// Nothing changed.
  Outcome UNCHANGED = new Done(false);
}
