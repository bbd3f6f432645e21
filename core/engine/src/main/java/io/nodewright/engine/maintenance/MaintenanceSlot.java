package io.nodewright.engine.maintenance;

import java.time.Instant;
import java.util.Map;

/// A node's place in a policy's budget, held from before its cordon until it has proved healthy.
///
/// @param nodeWright the NodeWright that last used the slot
/// @param since when the phase began
/// @param disrupted whether stages have run, so that the node must pass the health checks
/// @param message why the node is unhealthy; otherwise empty
/// @param location stored in the slot, because the limits still need it if the Node is deleted
public record MaintenanceSlot(
    String nodeWright,
    Phase phase,
    Instant since,
    boolean disrupted,
    String message,
    Location location) {

  /// A slot whose node's location is not recorded.
  public MaintenanceSlot(
      String nodeWright, Phase phase, Instant since, boolean disrupted, String message) {
    this(nodeWright, phase, since, disrupted, message, Location.UNKNOWN);
  }

  /// A node's topology domain and control-plane role, which have their own limits besides
  /// `maxUnavailable`.
  ///
  /// @param domain the value of the policy's topology label; empty if there is none
  public record Location(String domain, boolean controlPlane) {
    /// Outside any named domain and the control plane.
    public static final Location UNKNOWN = new Location("", false);

    public static Location of(Guardrails policy, Map<String, String> labels) {
      return new Location(
          labels.getOrDefault(policy.topologyKey(), ""), ControlPlane.isMember(labels));
    }
  }

  public MaintenanceSlot at(Location where) {
    return new MaintenanceSlot(nodeWright, phase, since, disrupted, message, where);
  }

  public enum Phase {
    /// The node may be cordoned and drained.
    CLAIMED("Claimed"),
    /// Stages have begun, so the node's work continues even if the maintenance window closes.
    WORKING("Working"),
    /// The slot was withdrawn. It counts against the budget briefly, as a cordon may be in flight.
    REVOKED("Revoked"),
    /// The work has ended, but the node is not Ready or fails a check.
    UNHEALTHY("Unhealthy"),
    /// The work has ended and the node is healthy. It keeps the slot for the policy's soak time.
    SOAKING("Soaking"),
    /// The Node was deleted during the work. Its machine may register again.
    MISSING("Missing");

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
