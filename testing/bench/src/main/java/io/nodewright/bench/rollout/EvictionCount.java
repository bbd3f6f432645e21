package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Await;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// Counts how often each workload is evicted in a rollout with a budget of 10%. It acts as the
/// workloads' controller, and replaces each pod as soon as it is evicted.
final class EvictionCount implements ResourceEventHandler<Pod> {
  /// A hollow node has 8 CPUs, and so room for five.
  private static final int PODS_PER_NODE = 4;

  private static final String WORKLOAD = "workload";

  private final Sandbox sandbox;
  private final String profile;
  private final boolean taint;
  private final String name;
  private final Map<String, Set<String>> evicted = new ConcurrentHashMap<>();

  EvictionCount(Sandbox sandbox, String profile, boolean taint) {
    this.sandbox = sandbox;
    this.profile = profile;
    this.taint = taint;
    this.name = profile + (taint ? "-taint" : "");
  }

  void measure(int nodes, ResultTable.Column results) {
    System.err.println("measuring " + name);
    int workloads = nodes * PODS_PER_NODE;
    sandbox.createNamespace(name);
    var pods = sandbox.client().pods().inNamespace(name);
    Await.until(
        "a service account exists",
        DrainBench.TIMEOUT,
        () ->
            sandbox.client().serviceAccounts().inNamespace(name).withName("default").get() != null);
    try (SharedIndexInformer<Pod> informer = pods.inform(this)) {
      IntStream.range(0, workloads).forEach(number -> create("w" + number));
      Await.until(
          "all workloads run",
          DrainBench.TIMEOUT,
          () ->
              informer.getStore().list().stream().filter(Readiness::isPodReady).count()
                  == workloads);
      DrainBench.startRollout(
          sandbox,
          name,
          "interruptionBudget: {percent: 10}, rollout: {taintPendingNodes: %s}".formatted(taint));
      DrainBench.awaitRollout(sandbox, name);
    }
    IntSummaryStatistics counts = evicted.values().stream().mapToInt(Set::size).summaryStatistics();
    results.put(profile + ": evictions per 100 workloads", 100.0 * counts.getSum() / workloads);
    results.put(profile + ": most of one workload", counts.getMax());
    pods.withGracePeriod(0).delete();
  }

  private void create(String workload) {
    sandbox
        .client()
        .resource(
            """
            apiVersion: v1
            kind: Pod
            metadata: {generateName: %1$s-, namespace: %2$s, labels: {%3$s: %1$s}}
            spec:
              schedulerName: %4$s
              containers: [{name: app, image: nodewright.local/workload, resources: {requests: {cpu: 1600m}}}]
            """
                .formatted(workload, name, WORKLOAD, profile))
        .create();
  }

  @Override
  public void onAdd(Pod pod) {}

  @Override
  public void onUpdate(Pod before, Pod pod) {
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      onDelete(pod, false);
    }
  }

  @Override
  public void onDelete(Pod pod, boolean stateUnknown) {
    String workload = Objects.requireNonNull(pod.getMetadata().getLabels().get(WORKLOAD));
    if (evicted
        .computeIfAbsent(workload, _ -> ConcurrentHashMap.newKeySet())
        .add(pod.getMetadata().getUid())) {
      create(workload);
    }
  }
}
