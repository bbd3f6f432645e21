package io.nodewright.sandbox.demo;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.workload.WorkloadEnd;
import java.util.List;

/// A web Deployment that may be evicted, and a training pod that may not.
record DemoWorkloads(Sandbox sandbox) {
  static final String TRAINING_POD = "train-0";

  private static final String NAMESPACE = "default";

  void start(DemoNodes nodes) {
    sandbox.apply(
        """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: default}
      spec:
        replicas: %d
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: main, image: "nodewright.local/workload:1"}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: %s, namespace: default, labels: {workload: training}}
      spec:
        nodeName: %s
        containers: [{name: main, image: "nodewright.local/workload:1"}]
      """
            .formatted(nodes.names().size(), TRAINING_POD, nodes.training()));
  }

  List<Pod> readyWebPods() {
    return sandbox
        .client()
        .pods()
        .inNamespace(NAMESPACE)
        .withLabel("app", "web")
        .list()
        .getItems()
        .stream()
        .filter(Readiness::isPodReady)
        .toList();
  }

  boolean isTraining() {
    Pod pod = trainingPod().get();
    return pod != null && Readiness.isPodReady(pod) && !pod.isMarkedForDeletion();
  }

  void endTraining() {
    trainingPod().delete();
  }

  /// The web containers that the nodes have stopped, oldest first.
  List<WorkloadEnd> evictions() {
    return sandbox.workloads().ends().stream()
        .filter(end -> !end.pod().equals(TRAINING_POD))
        .toList();
  }

  long evictionsFrom(String node) {
    return evictions().stream().filter(end -> end.node().equals(node)).count();
  }

  private PodResource trainingPod() {
    return sandbox.client().pods().inNamespace(NAMESPACE).withName(TRAINING_POD);
  }
}
