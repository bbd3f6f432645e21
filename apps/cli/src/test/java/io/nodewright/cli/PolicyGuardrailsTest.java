package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.maintenance.MaintenanceStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestSandboxes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// MaintenancePolicy health checks, lost RBAC permissions and attached volumes, with the chart.
@Tag("sandbox")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PolicyGuardrailsTest extends MaintenancePolicyTestBase {
  private ChartRelease release;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    sandbox = TestSandboxes.startForOperator(SandboxOptions.in(folder).withHollowNodes(6));
    release = ChartRelease.install(sandbox, List.of());
    operator = release.startOperator();
  }

  private boolean cordoned(String node) {
    return NullDefaults.flag(
        sandbox.client().nodes().withName(node).require().getSpec().getUnschedulable(), false);
  }

  private void patchStatus(String node, String status) throws IOException {
    kubectl(
        "patch", "node", node, "--subresource=status", "--type=merge", "-p", "status: " + status);
  }

  @Test
  void aFailingCheckIsReportedEarlyAndKeepsItsNodeIncompleteAndCordoned() throws IOException {
    String node = nextNode();
    kubectl("label", "node", node, "pool=gpu", "gpus=0");
    policy(
        "gpu",
        "uncordon: AfterHealthy, healthTimeout: 5s, healthChecks: [{name: gpus, node: \"node.metadata.labels.gpus == '8'\"}]");
    assertContains(
        status("gpu").condition(MaintenanceStatus.CHECKS_PASS).orElseThrow().message(),
        "check gpus fails on all 1 node(s)");

    reboot("gpu", "gpu", 1);
    awaitHeld("gpu", "the Node's status is from before the reboot");
    patchStatus(node, "{nodeInfo: {bootID: rebooted}}");
    awaitHeld("gpu", "after healthTimeout: gpus: ");
    assertEquals(Status.ERRORING, rollout("gpu").status());
    assertContains(plugin("explain gpu"), "gpus", "\"0\"", "stays cordoned");
    assertTrue(cordoned(node));

    kubectl("label", "--overwrite", "node", node, "gpus=8");
    awaitComplete("gpu");
    await("the node is uncordoned", () -> !cordoned(node));
  }

  @Test
  void anOperatorThatMayNoLongerListPoliciesHoldsEvenAfterARestart() throws IOException {
    policy("known", "maxUnavailable: 1");
    assertEquals(
        "NoNodesSelected",
        status("known").condition(MaintenanceStatus.MATCHED).orElseThrow().reason());
    var role =
        sandbox.client().rbac().clusterRoles().list().getItems().stream()
            .filter(each -> each.getMetadata().getName().endsWith("manager-role"))
            .findFirst()
            .orElseThrow();
    var stored = sandbox.client().rbac().clusterRoles().withName(role.getMetadata().getName());
    stored.edit(
        each -> {
          each.getRules().forEach(rule -> rule.getResources().remove("maintenancepolicies"));
          return each;
        });
    await("the operator notices", () -> log().contains("can no longer be listed"));
    operator.kill();
    operator = release.startOperator();

    String node = nextNode();
    reboot("held", "another", 1);
    awaitHeld("held", "the operator can no longer list it");
    assertFalse(cordoned(node));

    stored.edit(each -> each.edit().withRules(role.getRules()).build());
    awaitComplete("held");
  }

  private String log() {
    try {
      return Files.readString(operator.log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aRebootWaitsForAVolume() throws IOException {
    String node = nextNode();
    patchStatus(node, "{volumesInUse: ['kubernetes.io/csi/disk^1']}");
    reboot("disk", "disk", 1);
    awaitHeld("disk", "for volumes to detach: kubernetes.io/csi/disk^1");
    assertFalse(kubectl("get", "jobs", "-A", "-l", Keys.NAME + "=disk").contains("interrupt"));

    patchStatus(node, "{volumesInUse: null}");
    awaitComplete("disk");
  }
}
