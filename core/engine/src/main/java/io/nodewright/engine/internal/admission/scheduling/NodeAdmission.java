package io.nodewright.engine.internal.admission;

/// The result of admission for one node. It is part of the key of every cached plan.
///
/// @param running whether its batch lets it run
/// @param admittedNow whether it joined a batch in this reconcile, which is not stored yet
/// @param holds from the node checks and from its batch
/// @param throttled whether its writes are postponed by the [StartLimit]
public record NodeAdmission(boolean running, boolean admittedNow, Holds holds, boolean throttled) {

  NodeAdmission(boolean running, boolean admittedNow, Holds holds) {
    this(running, admittedNow, holds, false);
  }
}
