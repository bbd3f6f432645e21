package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two users edit node state with the plugin while the operator is writing it too.
@Tag("sandbox")
@Tag("slow")
class ConcurrentWritersTest {

  private static final int NODES = 6;
  private static final int ROUNDS = 25;
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String TUNE = "tune";

  /// A disabled NodeWright, whose node state only the two users write.
  private static final String DISABLED = "quiet";

  private static final String NODE_WRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: %s, annotations: {%s}}
      spec:
        nodeSelectors: {matchLabels: {pool: gpu}}
        interruptionBudget: {percent: 100}
        packages:
          first: {version: 1.0.0, image: example/first}
          second: {version: 1.0.0, image: example/second}
          third: {version: 1.0.0, image: example/third, dependsOn: {first: 1.0.0}}
      """;

  @Test
  @DisplayName(
      "concurrent update-state, reset and rerun during a rollout lose no update and corrupt no state")
  void concurrentEditsLoseNoUpdate() throws InterruptedException, ExecutionException {
    try (OperatorSandbox cluster =
            new OperatorSandbox(
                options -> options.withHollowNodes(NODES).withLabels(Map.of("pool", "gpu")));
        ExecutorService users = Executors.newFixedThreadPool(2)) {
      cluster.apply(NODE_WRIGHT.formatted(TUNE, ""));
      cluster.apply(NODE_WRIGHT.formatted(DISABLED, Keys.DISABLE + ": \"true\""));
      List<Future<List<CommandResult>>> both =
          List.of(
              users.submit(() -> loop(cluster, "first")),
              users.submit(() -> loop(cluster, "second")));
      List<CommandResult> all = new ArrayList<>();
      for (Future<List<CommandResult>> one : both) {
        all.addAll(one.get());
      }

      // A command may fail after five conflicts, but only rarely, and the error must name the node.
      long failed = all.stream().filter(ran -> ran.code() != 0).count();
      assertTrue(
          all.stream()
              .filter(ran -> ran.code() != 0)
              .allMatch(ran -> ran.err().contains("Error: node \"hollow-")),
          () -> all.stream().filter(ran -> ran.code() != 0).toList().toString());
      assertTrue(failed * 20 <= all.size(), () -> failed + " of " + all.size() + " gave up");
      assertNoLostUpdate(cluster);
      assertStateIsReadable(cluster);
      Await.until("the rollout still completes", TIMEOUT, () -> complete(cluster));
    }
  }

  /// Runs one user's commands. Each round adds and removes that user's package entry on the
  /// disabled NodeWright, and edits and resets a node's state on the one that is rolling out.
  private static List<CommandResult> loop(OperatorSandbox cluster, String own) {
    String[] add = {
      "update-state", DISABLED, own, "1.0.0", "config", "complete", "-l", "pool=gpu", "--add", "-y"
    };
    List<CommandResult> ran = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      String node = "hollow-" + round % NODES;
      ran.add(cluster.run(add));
      ran.add(
          cluster.run(
              "update-state", TUNE, own, "1.0.0", "apply", "in_progress", "--node", node, "-y"));
      ran.add(cluster.run("package", "rerun", own, "--nodewright", TUNE, "--node", node, "-y"));
      ran.add(cluster.run("node", "reset", node, "--nodewright", TUNE, "-y"));
      ran.add(cluster.run("reset", DISABLED, "--package", own, "-y"));
    }
    Await.until("the last entries are written", TIMEOUT, () -> cluster.run(add).code() == 0);
    return ran;
  }

  /// Each user's last command added their entry to every node, so both entries must be present.
  private static void assertNoLostUpdate(OperatorSandbox cluster) {
    for (Node node : cluster.client().nodes().list().getItems()) {
      NodeState state = NodeStates.read(text(node, DISABLED));
      assertTrue(
          state instanceof NodeState.Known, () -> node.getMetadata().getName() + ": " + state);
      assertEquals(
          List.of("first", "second"),
          Stream.of("first", "second")
              .filter(name -> text(node, DISABLED).contains("\"" + name + "|1.0.0\""))
              .toList());
    }
  }

  private static void assertStateIsReadable(OperatorSandbox cluster) {
    for (Node node : cluster.client().nodes().list().getItems()) {
      String text = text(node, TUNE);
      assertTrue(text.isEmpty() || NodeStates.read(text) instanceof NodeState.Known, text);
    }
  }

  private static String text(Node node, String nodeWright) {
    return node.getMetadata().getAnnotations().getOrDefault(Keys.nodeState(nodeWright), "");
  }

  private static boolean complete(OperatorSandbox cluster) {
    NodeWright stored = cluster.client().resources(NodeWright.class).withName(TUNE).get();
    return NodeWrightViews.of(stored).status().status() == Status.COMPLETE;
  }
}
