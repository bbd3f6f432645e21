package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.util.List;

/// The MaintenancePolicies of a scenario. All of them have the night's windows.
public record Maintenance(Night night, List<Limit> limits) {
  /// No policies.
  public static final Maintenance NONE = new Maintenance(Night.ORDINARY, List.of());

  /// One policy.
  ///
  /// @param zone the zone that it selects; empty for all nodes
  /// @param healthCheck whether returned nodes must pass the simulated health check
  /// @param afterHealthy whether they stay cordoned until then
  /// @param healthTimeoutSeconds 0 for none
  public record Limit(
      String name,
      String zone,
      int maxUnavailable,
      int maxZones,
      int soakSeconds,
      boolean healthCheck,
      boolean afterHealthy,
      int healthTimeoutSeconds) {

    /// A policy that uncordons at once and never times out.
    public Limit(
        String name,
        String zone,
        int maxUnavailable,
        int maxZones,
        int soakSeconds,
        boolean healthCheck) {
      this(name, zone, maxUnavailable, maxZones, soakSeconds, healthCheck, false, 0);
    }

    /// A copy with seeded answers to an unhealthy node.
    Limit varied(SeededRandom random) {
      return new Limit(
          name,
          zone,
          maxUnavailable,
          maxZones,
          soakSeconds,
          healthCheck,
          random.roll(3, "uncordon", name) == 0,
          random.pick(List.of(0, 0, 15, 60), "health timeout", name));
    }

    /// A policy without a health check.
    public Limit(String name, String zone, int maxUnavailable, int maxZones, int soakSeconds) {
      this(name, zone, maxUnavailable, maxZones, soakSeconds, false);
    }

    /// Whether it governs the nodes of that zone.
    public boolean selects(String nodeZone) {
      return zone.isEmpty() || zone.equals(nodeZone);
    }
  }
}
