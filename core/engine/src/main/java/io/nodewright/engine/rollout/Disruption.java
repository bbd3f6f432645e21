package io.nodewright.engine.rollout;

/// How far the NodeWright has taken a node out of service.
///
/// @param cordon the state of the NodeWright's cordon
/// @param job whether the node has an unfinished Job of the NodeWright, or health checks to pass
public record Disruption(Cordon cordon, boolean job) {
  /// An undisturbed node, or an ignored one.
  public static final Disruption NONE = new Disruption(Cordon.NONE, false);

  /// The state of the NodeWright's cordon.
  public enum Cordon {
    NONE,
    /// The node's next stage needs a cordon.
    WANTED,
    /// Like [#WANTED], and a write that may cordon the node is in flight.
    PENDING,
    HELD
  }

  boolean cordoned() {
    return cordon == Cordon.HELD;
  }

  boolean wantsCordon() {
    return cordon == Cordon.WANTED || cordon == Cordon.PENDING;
  }

  public boolean holdsSlot() {
    return job || cordoned();
  }
}
