package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.TestOperators;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Repeatedly stops the leader of two replicas during a rollout. Hollow nodes count each container
/// run, to detect lost or repeated stages.
@Tag("sandbox")
@Tag("slow")
class FailoverTest {

  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Path FIGURES = Path.of("target/failover.txt");

  private static final String NODE_WRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: fleet}
      spec:
        interruptionBudget: {count: %d}
        packages:
          base: {version: 1.0.0, image: nodewright.local/base}
          tool: {version: 1.0.0, image: nodewright.local/tool, dependsOn: {base: 1.0.0}}
      """;

  @Test
  @DisplayName("no stage is lost or repeated when the leader is terminated once and killed once")
  void killedAndReplaced() throws IOException {
    drill(10, 2, 3);
  }

  @Test
  @DisplayName("no stage is lost or repeated across twenty failovers in a fifty-node rollout")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void twentyFailovers() throws IOException {
    drill(50, 20, 2);
  }

  @Test
  @DisplayName("a one-minute API server outage stops no replica and loses no stage")
  void outageOfAMinute() throws IOException {
    StepCounts counts = new StepCounts(Duration.ofMillis(300));
    try (OperatorReplicas replicas = new OperatorReplicas(10, counts)) {
      Map<String, Long> pids = pids(replicas);
      replicas.sandbox().apply(NODE_WRIGHT.formatted(2));
      replicas.until("work has begun", () -> replicas.status("fleet").nodesInProgress() > 0);

      replicas.all().values().forEach(TestOperators::allowCacheCorrections);
      replicas.sandbox().stopApiServer();
      Instant back = Instant.now().plus(LONG);
      Await.until("the outage is over", LONG.multipliedBy(2), () -> Instant.now().isAfter(back));
      replicas.sandbox().startApiServer();

      awaitComplete(replicas);
      assertEquals(pids, pids(replicas), replicas.logs());
      assertTrue(replicas.logs().contains("lost the lease"), replicas.logs());
      assertEachRanOnce(counts, 10);
    }
  }

  /// Repeatedly stops and restarts the leader, alternating between SIGTERM and SIGKILL.
  private static void drill(int nodes, int times, int budget) throws IOException {
    StepCounts counts = new StepCounts(Duration.ofMillis(300));
    List<Duration> handOvers = new ArrayList<>();
    List<Duration> takeOvers = new ArrayList<>();
    try (OperatorReplicas replicas = new OperatorReplicas(nodes, counts)) {
      replicas.sandbox().apply(NODE_WRIGHT.formatted(budget));
      replicas.until("work has begun", () -> replicas.status("fleet").nodesInProgress() > 0);
      int duringRollout = 0;
      for (int i = 0; i < times; i++) {
        if (replicas.status("fleet").status() != Status.COMPLETE) {
          duringRollout++;
        }
        boolean clean = i % 2 == 0;
        (clean ? handOvers : takeOvers).add(stopLeader(replicas, clean));
        report(nodes, i + 1, duringRollout, handOvers, takeOvers);
      }
      awaitComplete(replicas);
      assertEachRanOnce(counts, nodes);
      assertEquals(
          nodes * 4,
          replicas
              .sandbox()
              .client()
              .batch()
              .v1()
              .jobs()
              .inNamespace(OperatorProcess.NAMESPACE)
              .list()
              .getItems()
              .size(),
          "one Job for each node, package and stage");
      assertEquals(times, duringRollout, "the rollout finished before the last failover");
    }
  }

  /// Stops and restarts the leader, and returns how long there was no leader.
  private static Duration stopLeader(OperatorReplicas replicas, boolean clean) throws IOException {
    replicas.until(
        "the other one stands by",
        () -> replicas.all().values().stream().allMatch(OperatorProcess::ready));
    OperatorProcess leader = replicas.leader();
    String identity = replicas.holder();
    Instant ended = Instant.now();
    if (!clean) {
      leader.kill();
      leader.restart(); // as a kubelet would; it may become the next leader
      return replicas.awaitNext(identity, ended);
    }
    leader.terminate();
    assertEquals(0, leader.awaitEnd(), () -> OperatorReplicas.log(leader));
    assertNotEquals(identity, replicas.holder(), "the lease was left to expire");
    Duration gap = replicas.awaitNext(identity, ended);
    leader.restart();
    return gap;
  }

  private static void awaitComplete(OperatorReplicas replicas) {
    replicas.until(
        "the rollout is complete", () -> replicas.status("fleet").status() == Status.COMPLETE);
  }

  private static void assertEachRanOnce(StepCounts counts, int nodes) {
    SortedMap<String, Integer> all = counts.all();
    SortedMap<String, Integer> doubled = new TreeMap<>(all);
    doubled.values().removeIf(runs -> runs == 1);
    assertEquals(Map.of(), doubled, "these ran more than once");
    // Every node must have run the same number of containers.
    SortedMap<String, Integer> perNode = new TreeMap<>();
    all.keySet().forEach(key -> perNode.merge(key.substring(0, key.indexOf(' ')), 1, Integer::sum));
    assertEquals(nodes, perNode.size(), perNode::toString);
    assertEquals(1, perNode.values().stream().distinct().count(), () -> "lost: " + perNode);
  }

  private static Map<String, Long> pids(OperatorReplicas replicas) {
    Map<String, Long> pids = new TreeMap<>();
    replicas.all().forEach((name, each) -> pids.put(name, each.alive() ? each.pid() : 0));
    return pids;
  }

  private static void report(
      int nodes, int times, int duringRollout, List<Duration> handOvers, List<Duration> takeOvers)
      throws IOException {
    String summary =
        "%d nodes, leader ended %d times, %d of them during the rollout; without a leader after SIGTERM %s, after SIGKILL %s"
            .formatted(nodes, times, duringRollout, seconds(handOvers), seconds(takeOvers));
    Files.createDirectories(FIGURES.getParent());
    Files.writeString(FIGURES, summary + "\n");
    System.out.println(summary);
  }

  private static List<Double> seconds(List<Duration> all) {
    return all.stream().map(each -> each.toMillis() / 1000.0).sorted().toList();
  }
}
