package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.util.List;

/// The MaintenancePolicies of a scenario. `night` is the calendar of windows that they all share.
public record MaintenanceSetup(MaintenanceCalendar night, List<MaintenancePolicyPlan> limits) {
  public static final MaintenanceSetup NONE =
      new MaintenanceSetup(MaintenanceCalendar.ORDINARY, List.of());

  /// One MaintenancePolicy.
  ///
  /// @param zone the zone that it selects; empty for all nodes
  /// @param healthCheck whether nodes must pass the simulated health check after an interrupt
  /// @param afterHealthy whether they stay cordoned until they pass
  /// @param healthTimeoutSeconds 0 for no timeout
  public record MaintenancePolicyPlan(
      String name,
      String zone,
      int maxUnavailable,
      int maxZones,
      int soakSeconds,
      boolean healthCheck,
      boolean afterHealthy,
      int healthTimeoutSeconds) {

    /// A policy that uncordons at once and never times out.
    public MaintenancePolicyPlan(
        String name,
        String zone,
        int maxUnavailable,
        int maxZones,
        int soakSeconds,
        boolean healthCheck) {
      this(name, zone, maxUnavailable, maxZones, soakSeconds, healthCheck, false, 0);
    }

    /// A copy with a random `uncordon` mode and health timeout.
    MaintenancePolicyPlan varied(SeededRandom random) {
      return new MaintenancePolicyPlan(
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
    public MaintenancePolicyPlan(
        String name, String zone, int maxUnavailable, int maxZones, int soakSeconds) {
      this(name, zone, maxUnavailable, maxZones, soakSeconds, false);
    }

    public boolean selects(String nodeZone) {
      return zone.isEmpty() || zone.equals(nodeZone);
    }
  }
}
