package io.nodewright.simulation.scenario;

import java.util.List;

/// The MaintenancePolicies of a scenario. All of them have the night's windows.
public record Maintenance(Night night, List<Limit> limits) {
  /// No policies.
  public static final Maintenance NONE = new Maintenance(Night.ORDINARY, List.of());

  /// One policy.
  ///
  /// @param zone the zone that it selects; empty for all nodes
  public record Limit(
      String name, String zone, int maxUnavailable, int maxZones, int soakSeconds) {}
}
