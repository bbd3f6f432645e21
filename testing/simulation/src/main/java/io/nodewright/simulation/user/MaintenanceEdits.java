package io.nodewright.simulation.user;

import io.nodewright.api.maintenance.Overrides;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicySpec;
import io.nodewright.api.v1alpha1.MaintenancePolicySpec.MaintenanceWindow;
import io.nodewright.engine.maintenance.PolicyOverride;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import io.nodewright.simulation.server.PatchKind;
import io.nodewright.simulation.time.EventQueue;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/// Edits of the windows of all MaintenancePolicies, and overrides.
final class MaintenanceEdits {

  /// A window that never opens during a run, because no run takes place in July.
  private static final List<MaintenanceWindow> CLOSED =
      List.of(new MaintenanceWindow("0 12 1 7 *", "1h", null));

  private final ApiClient client;
  private final EventQueue queue;
  private final SortedMap<String, MaintenancePolicySpec> originals = new TreeMap<>();

  MaintenanceEdits(ApiClient client, EventQueue queue) {
    this.client = client;
    this.queue = queue;
  }

  void override(UserAction.OverridePolicy command) {
    var override =
        new PolicyOverride(queue.now().plus(command.lasts()), "hotfix", command.ignoreLimits());
    client.patch(
        Kind.MAINTENANCE_POLICY,
        command.policy(),
        PatchKind.MERGE,
        JsonMapper.shared()
            .writeValueAsString(
                Map.of("metadata", Map.of("annotations", Overrides.annotations(override)))),
        ObjectPart.OBJECT);
  }

  void closeWindows() {
    for (MaintenancePolicy policy : client.list(Kind.MAINTENANCE_POLICY)) {
      MaintenancePolicySpec spec = policy.getSpec();
      originals.putIfAbsent(policy.getMetadata().getName(), spec);
      store(
          policy.getMetadata().getName(),
          new MaintenancePolicySpec(
              spec.nodeSelector(),
              spec.maxUnavailable(),
              spec.topology(),
              CLOSED,
              spec.soak(),
              spec.healthChecks(),
              spec.healthTimeout(),
              spec.uncordon(),
              spec.silence(),
              spec.whileDisrupted()));
    }
  }

  void restoreWindows() {
    originals.forEach(this::store);
    originals.clear();
  }

  private void store(String policy, MaintenancePolicySpec spec) {
    client.edit(
        Kind.MAINTENANCE_POLICY,
        policy,
        ObjectPart.OBJECT,
        stored -> {
          stored.setSpec(spec);
          return stored;
        });
  }
}
