package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.engine.Engine;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.status.Status;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Makes an interrupt fail on one node. Checks that the report of the failure names its cause, and
/// that other nodes can still complete.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class InterruptFaultsTest {

  private static final Duration STAGE_TIMEOUT = Duration.ofMinutes(1);

  private final RolloutCluster cluster;

  InterruptFaultsTest() throws IOException {
    cluster = new RolloutCluster(options -> options.withNodes(5).withBackOffScale(0.05), Map.of());
  }

  @BeforeAll
  void start() throws IOException {
    cluster.image("p", TrivialPackage.files());
    for (int i = 0; i < 5; i++) {
      cluster.label(
          "node-" + i, "case", List.of("units", "ignored", "gone", "ignored", "gone").get(i));
    }
    cluster.apply(nodeWright("units", "{type: service, services: [cron, nosuch, rsyslog]}", "1h"));
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("a missing unit fails the interrupt at its restart limit, and the error names it")
  void aMissingUnitIsNamed() throws IOException {
    cluster.awaitNode("units", "node-0", Status.ERRORING);

    awaitWaitReason("units", "node-0", "nosuch");
    awaitEvents("units", "node-0", "after 3 restarts (allowance 3)");
    awaitEvents("units", "node-0", "nosuch");
    assertEquals(
        "3",
        job("units", "node-0").getMetadata().getAnnotations().get(Keys.RESTART_LIMIT_EXCEEDED));
    List<String> calls = cluster.sandbox().node("node-0").systemctlCalls();
    assertEquals(4, calls.stream().filter("restart nosuch"::equals).count());
    assertEquals(1, calls.stream().filter("restart cron"::equals).count());
    assertEquals(0, calls.stream().filter("restart rsyslog"::equals).count());
  }

  @Test
  @DisplayName(
      "a reboot that never takes effect fails at its deadline, and the node keeps its slot")
  void aRebootWithoutEffectEndsAtItsDeadline() throws IOException {
    cluster.sandbox().node("node-1").ignoreReboots();
    cluster.apply(nodeWright("ignored", "{type: reboot}", STAGE_TIMEOUT.toSeconds() + "s"));
    cluster.awaitNode("ignored", "node-1", Status.ERRORING);

    awaitWaitReason("ignored", "node-1", "DeadlineExceeded");
    awaitEvents("ignored", "node-1", "reached its deadline");
    keepsItsSlotUntilIgnored("ignored", "node-1", "node-3");
  }

  @Test
  @DisplayName("a node that never returns from its reboot is marked erroring and keeps its slot")
  void aNodeThatStaysDownIsErroring() {
    cluster.sandbox().node("node-2").stayDown();
    cluster.apply(nodeWright("gone", "{type: reboot}", STAGE_TIMEOUT.toSeconds() + "s"));
    cluster.awaitNode("gone", "node-2", Status.ERRORING);

    awaitWaitReason("gone", "node-2", "the node is unreachable");
    awaitEvents("gone", "node-2", "the node is unreachable");
    keepsItsSlotUntilIgnored("gone", "node-2", "node-4");
  }

  private void keepsItsSlotUntilIgnored(String nodeWright, String failed, String next) {
    cluster.until(
        "the budget is exhausted",
        () -> cluster.condition(nodeWright, "BudgetExhausted").isPresent());
    assertEquals(Status.WAITING, cluster.status(nodeWright).nodeStatus().get(next));
    cluster.label(failed, Keys.IGNORE, Keys.TRUE).awaitNode(nodeWright, next, Status.COMPLETE);
  }

  /// Waits until the engine reports that the node's interrupt failed permanently with `cause`.
  private void awaitWaitReason(String nodeWright, String node, String cause) {
    FleetSnapshotReader fleet =
        new FleetSnapshotReader(
            cluster.client(),
            "nodewright",
            EngineSettings.standard(RolloutCluster.AGENT, "v0.21.0"));
    cluster.until(
        "the failure of " + node + " names package, stage and " + cause,
        () ->
            new Engine()
                .decide(fleet.read(), nodeWright, Instant.now()).verdicts().stream()
                    .filter(verdict -> verdict.node().equals(node))
                    .filter(verdict -> verdict.packageName().equals("pkg"))
                    .anyMatch(
                        verdict ->
                            verdict.message().contains("stage interrupt failed permanently")
                                && verdict.message().contains(cause)));
  }

  /// Waits for an `Interrupt` event containing `text` on both the node and the NodeWright.
  private void awaitEvents(String nodeWright, String node, String text) {
    for (Map.Entry<String, String> about :
        Map.of("NodeWright", nodeWright, "Node", node).entrySet()) {
      cluster.until(
          "an event of the " + about.getKey() + " says " + text,
          () ->
              cluster.notes(about.getKey(), about.getValue(), "Interrupt").stream()
                  .anyMatch(note -> note.contains(node) && note.contains(text)));
    }
  }

  private Job job(String nodeWright, String node) {
    return cluster
        .client()
        .batch()
        .v1()
        .jobs()
        .inNamespace("nodewright")
        .withLabel(Keys.NAME, nodeWright)
        .withLabel(Keys.INTERRUPT, Keys.INTERRUPT_VALUE)
        .list()
        .getItems()
        .stream()
        .filter(job -> node.equals(job.getSpec().getTemplate().getSpec().getNodeName()))
        .findFirst()
        .orElseThrow();
  }

  private static String nodeWright(String name, String interrupt, String stageTimeout) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          nodeSelectors: {matchLabels: {case: %s}}
          interruptionBudget: {count: 1}
          packages:
            pkg: {version: 1.0.0, image: nodewright.local/p, interrupt: %s, stageTimeout: %s}
        """
        .formatted(name, name, interrupt, stageTimeout);
  }
}
