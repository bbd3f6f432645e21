package io.nodewright.engine.internal.admission;

/// The result of admission for one node. A cached plan is reused only while this is unchanged.
///
/// @param running whether its batch lets it run
/// @param admittedNow whether it joined a batch in this reconcile, so is not in the status yet
/// @param holds what the admission checks and its batch make it wait for
/// @param throttled whether its writes are postponed by the [StartLimit]
public record NodeAdmission(boolean running, boolean admittedNow, Holds holds, boolean throttled) {

  NodeAdmission(boolean running, boolean admittedNow, Holds holds) {
    this(running, admittedNow, holds, false);
  }
}
