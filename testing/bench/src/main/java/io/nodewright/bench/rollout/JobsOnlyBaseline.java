package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.nodewright.api.Keys;
import io.nodewright.sandbox.OperatorProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Creates and awaits each node's Jobs without an operator, to measure a rollout's minimum cost.
final class JobsOnlyBaseline implements ResourceEventHandler<Job> {

  private static final String TEMPLATE_NODE = ClusterPopulator.node(0);
  private static final int CONCURRENCY = 32;
  private static final Duration JOB_TIMEOUT = Duration.ofMinutes(30);

  private final BenchCluster cluster;
  private final List<Job> templates;
  private final Semaphore requests = new Semaphore(CONCURRENCY);
  private final Map<String, CompletableFuture<Job>> completions = new ConcurrentHashMap<>();

  JobsOnlyBaseline(BenchCluster cluster, List<Job> templates) {
    this.cluster = cluster;
    this.templates = templates;
  }

  /// The Jobs that the operator ran on one node, stripped of cluster-specific fields.
  static List<Job> templates(KubernetesClient client) {
    List<Job> jobs =
        client
            .resources(Job.class)
            .inNamespace(OperatorProcess.NAMESPACE)
            .withLabel(Keys.NODE, TEMPLATE_NODE)
            .list()
            .getItems();
    for (Job job : jobs) {
      job.setMetadata(
          new ObjectMetaBuilder()
              .withNamespace(OperatorProcess.NAMESPACE)
              .withLabels(job.getMetadata().getLabels())
              .withAnnotations(job.getMetadata().getAnnotations())
              .build());
      job.setStatus(null);
      job.getSpec().setSelector(null);
      job.getSpec()
          .getTemplate()
          .getMetadata()
          .getLabels()
          .keySet()
          .removeIf(key -> key.endsWith("controller-uid") || key.endsWith("job-name"));
    }
    return jobs;
  }

  void measure(Scenario scenario, ResultTable.Column results) {
    if (templates.size() != scenario.stagesPerNode()) {
      throw new IllegalStateException(
          "cannot measure the floor: the Jobs of " + TEMPLATE_NODE + " have expired");
    }
    try (var _ =
        cluster.client().resources(Job.class).inNamespace(OperatorProcess.NAMESPACE).inform(this)) {
      Runnable record = cluster.startMeasuring(Map.of(), results);
      for (int first = 0; first < scenario.nodes; first += scenario.batchSize()) {
        IntStream.range(first, Math.min(scenario.nodes, first + scenario.batchSize()))
            .mapToObj(
                number ->
                    CompletableFuture.runAsync(
                        () -> runStages(ClusterPopulator.node(number)), Thread::startVirtualThread))
            .toList()
            .forEach(CompletableFuture::join);
      }
      record.run();
    }
  }

  private void runStages(String node) {
    for (int stage = 0; stage < templates.size(); stage++) {
      Job job = templates.get(stage).edit().build();
      job.getMetadata().setName(node + "-stage-" + stage);
      job.getSpec().getTemplate().getSpec().setNodeName(node);
      requests.acquireUninterruptibly();
      try {
        cluster.client().resource(job).create();
      } finally {
        requests.release();
      }
      completion(job).orTimeout(JOB_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
  }

  private CompletableFuture<Job> completion(Job job) {
    return completions.computeIfAbsent(job.getMetadata().getName(), _ -> new CompletableFuture<>());
  }

  @Override
  public void onAdd(Job job) {
    if (job.getStatus().getCompletionTime() != null) {
      completion(job).complete(job);
    }
  }

  @Override
  public void onUpdate(Job before, Job job) {
    onAdd(job);
  }

  @Override
  public void onDelete(Job job, boolean finalStateUnknown) {}
}
