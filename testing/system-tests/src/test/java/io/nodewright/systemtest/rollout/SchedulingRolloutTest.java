package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.nodewright.api.Keys;
import io.nodewright.engine.status.Status;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The order in which nodes start, with real pods and PodDisruptionBudgets.
@Tag("sandbox")
@Tag("slow")
class SchedulingRolloutTest {
  private static final int NODES = 6;

  private final RolloutCluster cluster =
      new RolloutCluster(options -> options.withHollowNodes(NODES).withWorkloads(), Map.of());

  SchedulingRolloutTest() throws IOException {}

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void nodesWithAProtectedPodOrAnExhaustedBudgetGoLast() {
    pod(0, "kind: training");
    pod(1, "app: db");
    // Only in the operator's namespace do these labels mark a package pod.
    pod(2, "%s: other, %s: other".formatted(Keys.NAME, Keys.PACKAGE));
    cluster.apply(
        """
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: db, namespace: default}
        spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
        """);
    var budget = cluster.client().policy().v1().podDisruptionBudget().inNamespace("default");
    cluster.until(
        "the budget is exhausted",
        () -> budget.withName("db").get().getStatus().getCurrentHealthy() == 1);

    roll(1, "nodeOrder: LeastDisruptive");

    awaitOnly(List.of(2, 3, 4, 5), List.of(1));
    assertNull(cluster.client().pods().inNamespace("default").withName("on-2").get());
    budget.withName("db").delete();
    awaitOnly(List.of(1, 2, 3, 4, 5), List.of(0));
    finish(0);
    cluster.await("tune", Status.COMPLETE);
  }

  @Test
  void racksStartTogetherAndDoNotWaitForASlowOne() {
    for (int node = 0; node < NODES; node++) {
      cluster.label("hollow-" + node, "rack", "r" + node % 3);
      pod(node, "kind: training");
    }
    try (var disruptions = new RolloutDisruptionRecorder(cluster.client(), "none")) {
      roll(4, "groupBy: rack");

      awaitOnly(List.of(), List.of(0, 1, 3, 4));
      finish(1, 4);
      awaitOnly(List.of(1, 4), List.of(0, 2, 3, 5));
      finish(0, 2, 3, 5);
      cluster.await("tune", Status.COMPLETE);
      assertEquals(4, disruptions.maxCordoned());
    }
  }

  private void roll(int budget, String setting) {
    cluster.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: tune}
        spec:
          interruptionBudget: {count: %d}
          podNonInterruptLabels: {matchLabels: {kind: training}}
          rollout: {strategy: Rolling, %s}
          packages: {pkg: {version: 1.0.0, image: nodewright.local/p, interrupt: {type: noop}}}
        """
            .formatted(budget, setting));
  }

  private void pod(int node, String labels) {
    cluster.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: on-%d, namespace: default, labels: {%s}}
        spec: {nodeName: hollow-%d, containers: [{name: app, image: nodewright.local/workload}]}
        """
            .formatted(node, labels, node));
  }

  private void finish(int... nodes) {
    for (int node : nodes) {
      cluster.client().pods().inNamespace("default").withName("on-" + node).delete();
    }
  }

  private void awaitOnly(List<Integer> complete, List<Integer> cordoned) {
    cluster.until(
        "only %s are complete and %s cordoned".formatted(complete, cordoned),
        () ->
            cluster.client().nodes().list().getItems().stream()
                .allMatch(
                    node -> {
                      int number =
                          Integer.parseInt(node.getMetadata().getName().replace("hollow-", ""));
                      String status = node.getMetadata().getLabels().get(Keys.status("tune"));
                      return complete.contains(number) == "complete".equals(status)
                          && cordoned.contains(number)
                              == Boolean.TRUE.equals(node.getSpec().getUnschedulable());
                    }));
  }
}
