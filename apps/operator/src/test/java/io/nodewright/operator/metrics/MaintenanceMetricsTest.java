package io.nodewright.operator.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaintenanceMetricsTest {
  @Test
  void publishesTheStoredStatus() throws IOException {
    MaintenancePolicy policy =
        new KubernetesSerialization()
            .unmarshal(
                """
                metadata: {name: gpu}
                status:
                  unavailableNodes: 2
                  maxUnavailable: 3
                  nextWindow: "1970-01-01T00:01:00Z"
                  slots: {n1: {nodeWright: kernel, phase: Soaking}}
                """,
                MaintenancePolicy.class);
    OperatorMetrics metrics =
        new OperatorMetrics(false, () -> true, _ -> true, "lease", new RequestCounter());
    metrics.watchPolicies(() -> List.of(MaintenancePolicies.view(policy)));
    ByteArrayOutputStream scrape = new ByteArrayOutputStream();
    metrics.write(scrape);

    assertEquals(
        """
        nodewright_maintenance_healthy{policy_name="gpu"} 1.0
        nodewright_maintenance_max_unavailable_nodes{policy_name="gpu"} 3.0
        nodewright_maintenance_next_window_timestamp_seconds{policy_name="gpu"} 60.0
        nodewright_maintenance_overridden{policy_name="gpu"} 0.0
        nodewright_maintenance_slots{nodewright_name="kernel",phase="Soaking",policy_name="gpu"} 1.0
        nodewright_maintenance_unavailable_nodes{policy_name="gpu"} 2.0
        """
            .lines()
            .toList(),
        scrape
            .toString(StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith("nodewright_"))
            .toList());
  }
}
