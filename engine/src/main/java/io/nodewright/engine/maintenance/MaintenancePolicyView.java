package io.nodewright.engine.maintenance;

import java.util.List;

/// A MaintenancePolicy as it was observed.
///
/// @param problems why the spec is invalid; any problem holds new disruptions
public record MaintenancePolicyView(
    String name,
    String uid,
    String resourceVersion,
    long generation,
    Guardrails spec,
    List<String> problems,
    PolicyOverride override,
    MaintenanceStatus status) {
  /// Copies the problems.
  public MaintenancePolicyView {
    problems = List.copyOf(problems);
  }

  /// This policy with another status.
  public MaintenancePolicyView withStatus(MaintenanceStatus next) {
    return new MaintenancePolicyView(
        name, uid, resourceVersion, generation, spec, problems, override, next);
  }
}
