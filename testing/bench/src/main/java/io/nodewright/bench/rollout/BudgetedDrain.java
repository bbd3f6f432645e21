package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Times the drain of six replicas whose PodDisruptionBudget allows one disruption at a time, by
/// `kubectl drain` and by the operator.
record BudgetedDrain(Sandbox sandbox) {
  private static final int REPLICAS = 6;
  private static final String FIGURE = "drain under a budget (s)";

  void measure(ResultTable results) throws IOException {
    String first = populate(0);
    long start = System.nanoTime();
    kubectl("drain", first);
    results.column("kubectl drain").put(FIGURE, (System.nanoTime() - start) / 1e9);
    kubectl("uncordon", first);

    String second = populate(1);
    start = System.nanoTime();
    DrainBench.startRollout(
        sandbox,
        "budgeted",
        "nodeSelectors: {matchLabels: {kubernetes.io/hostname: %s}}".formatted(second));
    Await.until(second + " is drained", DrainBench.TIMEOUT, () -> podsOn(second).isEmpty());
    results.column("operator").put(FIGURE, (System.nanoTime() - start) / 1e9);
    DrainBench.awaitRollout(sandbox, "budgeted");
    kubectl("delete", "deployment,poddisruptionbudget", "--all", "--namespace=default");
  }

  /// The replicas start on the node to drain, and can move to a spare one.
  private String populate(int number) throws IOException {
    String node = ClusterPopulator.node(number);
    String spare = ClusterPopulator.node(2);
    kubectl("cordon", spare);
    sandbox.apply(
        """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: %1$s, namespace: default}
      spec:
        replicas: %2$d
        selector: {matchLabels: {app: %1$s}}
        template:
          metadata: {labels: {app: %1$s}}
          spec:
            containers: [{name: app, image: nodewright.local/workload}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%1$s, %3$s]}]}]
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: %1$s, namespace: default}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: %1$s}}}
      """
            .formatted(node, REPLICAS, spare));
    Await.until(
        "the replicas run",
        DrainBench.TIMEOUT,
        () -> podsOn(node).stream().filter(Readiness::isPodReady).count() == REPLICAS);
    kubectl("uncordon", spare);
    return node;
  }

  private List<Pod> podsOn(String node) {
    return sandbox
        .client()
        .pods()
        .inNamespace("default")
        .withField("spec.nodeName", node)
        .list()
        .getItems();
  }

  private void kubectl(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(sandbox.options().provideBinaries().resolve("kubectl").toString());
    command.add("--kubeconfig=" + sandbox.kubeconfig());
    Commands.run(new ProcessBuilder(command));
  }
}
