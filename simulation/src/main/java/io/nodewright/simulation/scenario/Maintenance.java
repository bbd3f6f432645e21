package io.nodewright.simulation.scenario;

import java.util.List;

/// The MaintenancePolicies of a scenario. All of them have the night's windows.
public record Maintenance(Night night, List<Limit> limits) {
  /// No policies.
  public static final Maintenance NONE = new Maintenance(Night.ORDINARY, List.of());

  /// One policy.
  ///
  /// @param zone the zone that it selects; empty for all nodes
  /// @param healthCheck whether returned nodes must pass the simulated health check
  public record Limit(
      String name,
      String zone,
      int maxUnavailable,
      int maxZones,
      int soakSeconds,
      boolean healthCheck) {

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
