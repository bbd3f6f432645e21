package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.ConflictRetryingEdits;
import io.nodewright.sandbox.Deployments;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.workload.WorkloadEnd;
import io.nodewright.systemtest.metrics.MetricsReaderAccount;
import io.nodewright.systemtest.metrics.Scraper;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Reboots every node under a running workload. Checks that its PodDisruptionBudget is respected,
/// each pod gets its grace period, cordons set by others remain, and the durations are exported.
@Tag("sandbox")
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class DrainingRolloutTest {
  private static final int NODES = 20;
  private static final int REPLICAS = 40;
  private static final int GRACE_SECONDS = 5;

  /// The number of replicas that `maxUnavailable: 10%` keeps available.
  private static final int MIN_HEALTHY = 36;

  /// The number of nodes that an interruption budget of 20% allows at once.
  private static final int MAX_CORDONED = 4;

  private static final String FOREIGN = "node-7";

  private static final String NODE_WRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: kernel}
      spec:
        nodeSelectors: {matchLabels: {kubernetes.io/os: linux}}
        interruptionBudget: {percent: 20}
        packages:
          pkg: {version: 1.0.0, image: nodewright.local/p, interrupt: {type: reboot}, stageTimeout: 10m}
      """;

  @Test
  @DisplayName("twenty nodes reboot without violating a workload's PodDisruptionBudget")
  void twentyNodesRebootUnderAWorkload() throws IOException, GeneralSecurityException {
    String metrics = OperatorProcess.freeAddress();
    try (RolloutCluster cluster =
        new RolloutCluster(
            options -> options.withNodes(NODES).withWorkloads(), Map.of("METRICS_PORT", metrics))) {
      cluster.image("p", TrivialPackage.files());
      ConflictRetryingEdits.cordon(cluster.client(), FOREIGN);
      cluster
          .apply(Deployments.yaml("web", REPLICAS, "1", "1", GRACE_SECONDS))
          .apply(Deployments.yaml("slow", 4, "1", "600", GRACE_SECONDS));
      cluster.apply(
          """
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: web, namespace: default}
          spec: {maxUnavailable: 10%, selector: {matchLabels: {app: web}}}
          """);
      Map<String, String> boots = boots(cluster);
      try (RolloutDisruptionRecorder watch =
          new RolloutDisruptionRecorder(cluster.client(), "web")) {
        cluster.until("the workload serves", () -> watch.healthy() == REPLICAS);
        watch.begin();
        cluster.apply(NODE_WRIGHT);

        for (int done = MAX_CORDONED; done < NODES; done += MAX_CORDONED) {
          int wanted = done;
          cluster.until(wanted + " nodes are complete", () -> complete(cluster) >= wanted);
        }
        cluster.await("kernel", Status.COMPLETE);

        assertTrue(watch.minHealthy() >= MIN_HEALTHY, () -> "healthy: " + watch.minHealthy());
        assertTrue(watch.minHealthy() < REPLICAS, "nothing was drained");
        assertTrue(
            watch.maxCordoned() <= MAX_CORDONED, () -> "cordoned at once: " + watch.maxCordoned());
      }
      rebootedOnce(cluster, boots);
      everyPodHadItsGrace(cluster);
      cordonsAreAsBefore(cluster);
      durationsAreExported(cluster, metrics);
    }
  }

  private static void durationsAreExported(RolloutCluster cluster, String address)
      throws GeneralSecurityException {
    String token = MetricsReaderAccount.token(cluster.sandbox());
    cluster.apply(MetricsReaderAccount.ROLE);
    try (Scraper scraper = new Scraper(address)) {
      cluster.until("metrics may be read", () -> scraper.scrape(token).status() == 200);
      Scraper.Response scrape = scraper.scrape(token);
      String series = "nodewright_%s{nodewright_name=\"kernel\"%s}";
      assertEquals(NODES, scrape.value(series.formatted("reboot_duration_seconds_count", "")));
      for (String stage : List.of("apply", "config", "post-interrupt")) {
        String labels = ",package_name=\"pkg\",stage=\"%s\"".formatted(stage);
        assertEquals(NODES, scrape.value(series.formatted("stage_duration_seconds_count", labels)));
      }
      // A node without pods drains in no time, and is not counted.
      double drains = scrape.value(series.formatted("drain_duration_seconds_count", ""));
      assertTrue(drains >= 1 && drains <= NODES, () -> "drains: " + drains);
      double seconds = scrape.value(series.formatted("drain_duration_seconds_sum", ""));
      assertTrue(seconds >= GRACE_SECONDS, () -> "all drains took " + seconds);
    }
  }

  private static void rebootedOnce(RolloutCluster cluster, Map<String, String> before)
      throws IOException {
    Map<String, String> now = boots(cluster);
    for (String node : before.keySet()) {
      assertNotEquals(before.get(node), now.get(node), node);
      assertEquals(
          1, Collections.frequency(cluster.sandbox().node(node).systemctlCalls(), "reboot"), node);
    }
  }

  private static void everyPodHadItsGrace(RolloutCluster cluster) {
    List<WorkloadEnd> ends = cluster.sandbox().workloads().ends();
    assertEquals(List.of(), ends.stream().filter(WorkloadEnd::early).toList());
    assertTrue(ends.size() >= REPLICAS, () -> "only %d were drained".formatted(ends.size()));
    assertTrue(
        ends.stream().anyMatch(end -> end.how() instanceof WorkloadEnd.How.Killed),
        "none needed all of its grace");
  }

  private static void cordonsAreAsBefore(RolloutCluster cluster) {
    cluster.until(
        "only the foreign cordon is left",
        () ->
            cluster.client().nodes().list().getItems().stream()
                .filter(node -> Boolean.TRUE.equals(node.getSpec().getUnschedulable()))
                .map(node -> node.getMetadata().getName())
                .toList()
                .equals(List.of(FOREIGN)));
    assertEquals(
        List.of(),
        cluster.client().nodes().list().getItems().stream()
            .filter(RolloutDisruptionRecorder::cordonedByNodeWright)
            .toList());
  }

  private static long complete(RolloutCluster cluster) {
    return cluster.status("kernel").nodeStatus().values().stream()
        .filter(status -> status == Status.COMPLETE)
        .count();
  }

  private static Map<String, String> boots(RolloutCluster cluster) {
    Map<String, String> boots = new TreeMap<>();
    for (Node node : cluster.client().nodes().list().getItems()) {
      boots.put(node.getMetadata().getName(), node.getStatus().getNodeInfo().getBootID());
    }
    return boots;
  }
}
