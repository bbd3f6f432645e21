package io.nodewright.controller.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.engine.maintenance.HealthVerification;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaleConditionsTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a condition from before the reboot is stale, GpuHealthy, GpuHealthy, 09:59:00, true, true",
    "a condition with a newer heartbeat is not stale, GpuHealthy, GpuHealthy, 10:03:00, true, false",
    "a condition that the check does not read is not stale, GpuHealthy, Ready, 09:59:00, true, false",
    "an abandoned reboot makes nothing stale, GpuHealthy, GpuHealthy, 09:59:00, false, false",
    "NetworkUnavailable is never stale, NetworkUnavailable, NetworkUnavailable, 09:59:00, true, false"
  })
  void conditions(
      String title, String type, String named, String heartbeat, boolean completed, boolean stale) {
    Node node =
        new NodeBuilder()
            .withNewStatus()
            .addNewCondition()
            .withType(type)
            .withLastHeartbeatTime("2030-01-01T" + heartbeat + "Z")
            .endCondition()
            .endStatus()
            .build();
    var reboot =
        new HealthVerification.Reboot("old", Instant.parse("2030-01-01T10:00:00Z"), completed);
    String expression = "node.status.conditions.exists(c, c.type == '%s')".formatted(named);
    assertEquals(stale, StaleConditions.readBy(expression, node, reboot).isPresent(), title);
  }

  @ParameterizedTest
  @CsvSource({"10:08:00, 10:04:00, true", "09:58:00, 09:57:00, false"})
  void heartbeatsAreReadByTheNodesClock(String ready, String gpu, boolean stale) {
    Node node =
        new KubernetesSerialization()
            .unmarshal(
                """
                metadata:
                  managedFields:
                    - {subresource: status, time: "2030-01-01T10:03:00Z", fieldsV1: {"f:status": {"f:nodeInfo": {}}}}
                status:
                  conditions:
                    - {type: Ready, lastHeartbeatTime: "2030-01-01T%sZ"}
                    - {type: Gpu, lastHeartbeatTime: "2030-01-01T%sZ"}
                """
                    .formatted(ready, gpu),
                Node.class);
    var reboot = new HealthVerification.Reboot("old", Instant.parse("2030-01-01T10:00:00Z"), true);

    assertEquals(stale, StaleConditions.readBy("'Gpu'", node, reboot).isPresent());
  }
}
