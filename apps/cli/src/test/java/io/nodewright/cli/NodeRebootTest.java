package io.nodewright.cli;

import static io.nodewright.cli.MaintenancePolicyTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sandbox")
class NodeRebootTest {
  private static final String POLICY =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: MaintenancePolicy
      metadata: {name: all}
      spec: {maxUnavailable: %d}
      """;
  private static final String PAUSED =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: earlier, annotations: {nodewright.nvidia.com/pause: "true"}}
      spec: {priority: 1, packages: {script: {image: nodewright.internal/script, version: 1.1.0}}}
      """;

  @AutoClose
  private final OperatorSandbox cluster = new OperatorSandbox(options -> options.withNodes(3));

  @Test
  void eachNodeRebootsOnceUnderItsPolicyAndNothingStays() throws IOException {
    cluster.apply(POLICY.formatted(0)).apply(PAUSED);
    String backup = reboot(0, "node-0 --dry-run");
    assertContains(reboot(1, "node-0 node-1 --max-unavailable 2 --timeout 1s"), "timed out");
    assertContains(reboot(1, "node-1 node-2"), "already has a request for");
    Await.until(
        "the policy holds the request",
        Duration.ofMinutes(5),
        () -> cluster.run("explain", "node-0").out().contains("MaintenancePolicy all"));
    assertEquals(List.of(0, 0, 0), reboots());

    CompletableFuture<String> second =
        CompletableFuture.supplyAsync(() -> reboot(0, "node-0 node-1"));
    cluster.apply(POLICY.formatted(1));
    assertContains(reboot(0, "node-0 node-1"), "Rebooted");
    assertContains(second.join(), "Rebooted");
    assertEquals(List.of(1, 1, 0), reboots());
    Await.until(
        "the request is gone",
        Duration.ofMinutes(5),
        () -> cluster.client().resources(NodeWright.class).list().getItems().size() == 1);
    assertTrue(
        cluster.client().nodes().list().getItems().stream()
            .noneMatch(node -> Boolean.TRUE.equals(node.getSpec().getUnschedulable())));

    cluster.apply(backup);
    assertEquals(
        0,
        cluster
            .run("wait", backup.replaceFirst("(?s).*name: \"?(reboot-request-\\w+).*", "$1"))
            .code());
    assertEquals(List.of(1, 1, 0), reboots());
  }

  private String reboot(int code, String arguments) {
    CommandResult result = cluster.run(("node reboot --yes " + arguments).split(" ", -1));
    assertEquals(code, result.code(), result::toString);
    return code == 0 ? result.out() : result.err();
  }

  private List<Integer> reboots() throws IOException {
    List<Integer> counts = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      counts.add(
          Collections.frequency(cluster.sandbox().node("node-" + i).systemctlCalls(), "reboot"));
    }
    return counts;
  }
}
