package io.nodewright.engine.maintenance;

import java.time.Instant;

/// One node's share of a policy's budget, from before its cordon until it has proved healthy.
///
/// @param nodeWright the NodeWright that used it last
/// @param since when the phase began
/// @param disrupted whether stages have run, so that the node must be verified
/// @param message why the node is unhealthy; otherwise empty
public record MaintenanceSlot(
    String nodeWright, Phase phase, Instant since, boolean disrupted, String message) {
  /// Where a slot is in its life cycle.
  public enum Phase {
    /// The node may be cordoned and drained.
    CLAIMED("Claimed"),
    /// Stages have begun, so the node finishes even if the window closes.
    WORKING("Working"),
    /// The claim was withdrawn. It still counts briefly, because a cordon may be in flight.
    REVOKED("Revoked"),
    /// The node has returned, but is not Ready or fails a check.
    UNHEALTHY("Unhealthy"),
    /// The node has returned and is healthy.
    SOAKING("Soaking");

    private final String word;

    Phase(String word) {
      this.word = word;
    }

    /// The name in the status and in metrics.
    public String word() {
      return word;
    }
  }

  /// Whether the work has ended and the node's health is being verified.
  public boolean returned() {
    return phase == Phase.UNHEALTHY || phase == Phase.SOAKING;
  }
}
