package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.sandbox.request.ApiRequests;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// Makes each hollow Node as large as a cloud node, about 6 KB of JSON, by adding labels and an
/// image list. With `--drain`, also creates pods to evict.
record ClusterPopulator(KubernetesClient client) {

  private static final int CONCURRENCY = 8;
  private static final int IMAGES = 14;
  private static final int FEATURE_LABELS = 10;

  static String node(int number) {
    return "hollow-" + number;
  }

  void create(Scenario scenario) {
    List<Double> drainTimes = LongTailDrains.of(scenario.nodes).seconds();
    IntStream.range(0, scenario.nodes)
        .boxed()
        .gather(Gatherers.mapConcurrent(CONCURRENCY, this::describe))
        .forEach(
            number -> {
              if (scenario.drain) {
                String node = node(number);
                createPod(node + "-a", node, 0);
                createPod(node + "-b", node, scenario.longTail ? drainTimes.get(number) : 0);
              }
            });
  }

  private int describe(int number) {
    Map<String, String> labels = new TreeMap<>();
    labels.put("pool", "gpu");
    labels.put("node.kubernetes.io/instance-type", "gpu.48xlarge");
    labels.put("topology.kubernetes.io/region", "region-1");
    labels.put("topology.kubernetes.io/zone", "zone-" + number % 3);
    for (int i = 0; i < FEATURE_LABELS; i++) {
      labels.put("feature.node.kubernetes.io/feature-" + i, "true");
    }
    List<?> images = IntStream.range(0, IMAGES).mapToObj(ClusterPopulator::image).toList();
    ApiRequests.Response answer =
        new ApiRequests(client)
            .patch(
                "/api/v1/nodes/%s/status".formatted(node(number)),
                ApiRequests.JSON_MERGE,
                Map.of(
                    "metadata",
                    Map.of(
                        "labels",
                        labels,
                        "annotations",
                        Map.of("node.alpha.kubernetes.io/ttl", "0")),
                    "status",
                    Map.of("images", images)));
    if (!answer.successful()) {
      throw new IllegalStateException("cannot update " + node(number) + ": " + answer.problem());
    }
    return number;
  }

  private static Map<String, Object> image(int number) {
    String name = "registry.example/platform/component-" + number;
    return Map.of(
        "names",
        List.of("%s@sha256:%064x".formatted(name, number), name + ":v1.2.3"),
        "sizeBytes",
        250_000_000);
  }

  private void createPod(String name, String node, double secondsToEnd) {
    client
        .resource(
            """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s, namespace: default, annotations: {sandbox.nodewright.local/ends-after: "%s"}}
        spec:
          nodeName: %s
          terminationGracePeriodSeconds: %d
          containers: [{name: app, image: nodewright.local/workload}]
        """
                .formatted(name, secondsToEnd, node, LongTailDrains.MAX_SECONDS))
        .create();
  }
}
