package io.nodewright.controller.action;

/// The result of performing one action.
sealed interface Outcome {

  /// The action succeeded or was unnecessary.
  ///
  /// @param changed whether it changed state that the next snapshot will show
  record Done(boolean changed) implements Outcome {}

  /// The action cannot proceed yet, so its sequence ends.
  record Deferred(String why) implements Outcome {}

  /// Success, and the action changed something.
  Outcome DONE = new Done(true);

  /// Success, but the action changed nothing.
  Outcome UNCHANGED = new Done(false);
}
