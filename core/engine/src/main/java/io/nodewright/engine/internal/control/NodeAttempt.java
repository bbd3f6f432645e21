package io.nodewright.engine.internal.control;

/// What one node has shown about the current change.
///
/// @param problem what is wrong with the node, even if that is not a failure yet; otherwise empty
record NodeAttempt(String node, State state, String problem) {

  enum State {
    /// No stage of the change has started, although the node may be draining.
    NOT_BEGUN,
    BEGUN,
    /// The node ran the change, is Ready, and has met its policies' checks and soak.
    PASSED,
    FAILED,
    /// The Node vanished, or stayed down, before it passed.
    LOST,
    /// The node has not passed. It is ignored, or was healthy when it was removed or deselected.
    REMOVED
  }

  boolean failed() {
    return state == State.FAILED || state == State.LOST;
  }
}
