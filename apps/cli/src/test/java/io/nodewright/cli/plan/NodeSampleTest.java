package io.nodewright.cli.plan;

import static io.nodewright.cli.plan.ForecastTest.change;
import static io.nodewright.cli.plan.ForecastTest.parse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.pod.ExhaustedBudget;
import io.nodewright.api.pod.PodViews;
import io.nodewright.api.resource.PolicyViews;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.value.Selectors;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.rollout.LabelSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sampling nodes and replaying stages change the cost of a forecast, but not its result.
@Tag("slow")
class NodeSampleTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final String EARLY_IN_ZONE =
      "interruptionBudget: {count: 3}, priority: 1, nodeSelectors: {matchLabels: {zone: z1}}";
  private static final LabelSelector LOAD_1 =
      Selectors.parse(
              parse("matchLabels: {load: l1}", io.fabric8.kubernetes.api.model.LabelSelector.class))
          .orElseThrow();
  private static final String POLICY =
      """
      metadata: {name: fixed}
      spec:
        default: {budget: {count: 2}, strategy: {fixed: {initialBatch: 2}}}
        compartments: [{name: a, selector: {matchLabels: {zone: z0}}, budget: {count: 1}}]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          interruptionBudget: {count: 2} | interruptionBudget: {count: 1} | ''
          interruptionBudget: {count: 2} | interruptionBudget: {count: 3}, serial: true, nodeSelectors: {matchLabels: {zone: z0}} | ''
          interruptionBudget: {count: 1} | interruptionBudget: {count: 3} | maxUnavailable: 20%, soak: 1h
          interruptionBudget: {count: 3}, rollout: {strategy: Rolling} | interruptionBudget: {count: 2}, rollout: {strategy: Rolling} | maxUnavailable: 4
          interruptionBudget: {count: 4}, rollout: {strategy: Rolling, groupBy: zone} | interruptionBudget: {count: 2}, rollout: {nodeOrder: LeastDisruptive} | ''
          interruptionBudget: {count: 2} | deploymentPolicy: fixed        | topology: {key: zone}
          interruptionBudget: {count: 2}, rollout: {pauseAt: [1, 30%]} | deploymentPolicy: fixed | ''
          interruptionBudget: {count: 2} | interruptionBudget: {percent: 30}, nodeSelectors: {matchLabels: {zone: z1}} | ''
          interruptionBudget: {count: 1}, priority: 1, sequencing: all, nodeSelectors: {matchLabels: {zone: z2}} | interruptionBudget: {count: 2} | ''
          interruptionBudget: {count: 2} | interruptionBudget: {count: 2} | nodeSelector: {matchLabels: {zone: z0}}, maxUnavailable: 1, soak: 1h, windows: [{schedule: 0 0 * * *, duration: 5h}]
          """)
  void theResultIsThatOfTheWholeCluster(String first, String second, String maintenance) {
    assertSameResult(
        () -> mixedCluster(maintenance),
        (cluster, step) -> {
          if (step.equals("change")) {
            putNewNodes(cluster, "PreferNoSchedule"); // an edit waits for every node
          }
          change(cluster, "first", first, step);
          change(cluster, "second", second, step);
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | node | nodeOrder: LeastDisruptive | ''
          3 | all  | nodeOrder: LeastDisruptive, strategy: Rolling | maxUnavailable: 2, soak: 1h
          2 | node | groupBy: rack | ''
          5 | node | groupBy: rack, strategy: Rolling | topology: {key: zone, maxDomains: 2}
          4 | node | groupBy: rack, nodeOrder: LeastDisruptive | maxUnavailable: 3
          2 | node | groupBy: zone, nodeOrder: LeastDisruptive | ''
          2 | node | preflight: true | ''
          3 | node | preflight: true, strategy: Rolling | maxUnavailable: 2
          2 | node | pauseAt: [1, 25, 70%] | ''
          3 | node | pauseAt: [20, 50%], strategy: Rolling | maxUnavailable: 2, soak: 1h
          2 | node | pauseAt: [50%], preflight: true, nodeOrder: LeastDisruptive, groupBy: rack | ''
          """)
  void theOrderIsThatOfTheWholeCluster(
      int count, String sequencing, String rollout, String maintenance) {
    assertSameResult(
        () -> racks(maintenance, 60, () -> {}),
        (cluster, step) -> {
          change(cluster, "first", spec(count, rollout), step);
          change(cluster, "second", EARLY_IN_ZONE + ", sequencing: " + sequencing, step);
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                         | ''                           | 20
          ''                         | maxUnavailable: 2%, soak: 1h | 20
          nodeOrder: LeastDisruptive | ''                           | 30
          groupBy: rack              | ''                           | 120
          groupBy: zone              | ''                           | 30
          preflight: true            | ''                           | 20
          pauseAt: [1, 90%]          | ''                           | 20
          """)
  void aFixedCountNeedsOnlyAFewNodesAtATime(String rollout, String maintenance, int few) {
    List<Integer> visibleAtDrain = new ArrayList<>();
    List<ClusterModel> model = new ArrayList<>();
    model.add(
        racks(
            maintenance, 300, () -> visibleAtDrain.add(model.getFirst().nodes().visible().size())));
    change(model.getFirst(), "first", spec(2, rollout), "install");

    Forecast.Result result = new Forecast(model.getFirst(), NOW).run();

    assertEquals(300, result.rollouts().getFirst().nodes().size());
    assertTrue(
        visibleAtDrain.stream().filter(size -> size < few).count() > 0.9 * visibleAtDrain.size(),
        visibleAtDrain::toString);
  }

  private static void assertSameResult(
      Supplier<ClusterModel> cluster, BiConsumer<ClusterModel, String> edit) {
    ClusterModel sampled = cluster.get();
    ClusterModel whole = cluster.get();
    Instant now = NOW;
    for (String step : List.of("install", "change", "delete")) {
      edit.accept(sampled, step);
      edit.accept(whole, step);
      now = now.plus(Duration.ofDays(70));
      assertEquals(
          outcome(new Forecast(whole, now).runOnAllNodes()),
          outcome(new Forecast(sampled, now).run()),
          step);
      assertEquals(whole.pods().evictions("first"), sampled.pods().evictions("first"), step);
    }
  }

  private static String spec(int count, String rollout) {
    return "interruptionBudget: {count: %d}, rollout: {%s}, podNonInterruptLabels: {matchLabels: {load: l0}}"
        .formatted(count, rollout);
  }

  /// Racks of three or four nodes whose names interleave, and nodes without a rack. Some nodes have
  /// no pod, and the others one that is protected, guarded by a budget, or neither.
  private static ClusterModel racks(String maintenance, int nodes, Runnable onEviction) {
    ClusterModel cluster =
        ForecastTest.cluster(
            maintenance,
            nodes,
            new PodModel(
                NodeSampleTest::workload,
                _ -> {
                  onEviction.run();
                  return Optional.empty();
                },
                () -> List.of(new ExhaustedBudget("prod", LOAD_1))));
    for (int i = 5; i < nodes; i++) {
      Node node = cluster.nodes().object("n" + i);
      node.getMetadata().getLabels().put("rack", "r" + i % (nodes / 4));
      cluster.nodes().add(node);
    }
    return cluster;
  }

  private static List<PodView> workload(String node) {
    int load = Integer.parseInt(node.substring(1)) % 7;
    String pod =
        "{metadata: {name: %1$s, namespace: prod, labels: {load: l%2$d}}, spec: {nodeName: %1$s}, status: {phase: Running}}"
            .formatted(node, load);
    return new PodViews("nodewright")
        .of(parse(pod, Pod.class)).stream().filter(_ -> load < 5).toList();
  }

  /// A cluster that mixes ordinary nodes with some that cannot run packages or that use up a
  /// policy's budget.
  private static ClusterModel mixedCluster(String maintenance) {
    ClusterModel cluster = ForecastTest.cluster(maintenance, 18, NodeSampleTest::pods);
    cluster.policies().put("fixed", PolicyViews.of(parse(POLICY, DeploymentPolicy.class)));
    putNewNodes(cluster, "NoSchedule");
    return cluster;
  }

  /// A pod on every third node, so that drains differ within a batch and between batches.
  private static List<PodView> pods(String node) {
    String pod =
        "{metadata: {name: %1$s, namespace: prod}, spec: {nodeName: %1$s}}".formatted(node);
    return new PodViews("nodewright")
        .of(parse(pod, Pod.class)).stream().filter(_ -> node.hashCode() % 3 == 0).toList();
  }

  private static void putNewNodes(ClusterModel cluster, String taintEffect) {
    for (int i = 0; i < 7; i++) {
      String node =
          """
          metadata: {name: n1-%d, labels: {zone: z1}}
          spec: {taints: [{key: %s, effect: %s}]}
          status: {conditions: [{type: Ready, status: "True"}]}
          """
              .formatted(i, i < 2 ? "karpenter.sh/disrupted" : "gpu", taintEffect);
      cluster.nodes().add(parse(node, Node.class));
    }
  }

  private static List<Object> outcome(Forecast.Result result) {
    List<Object> outcome = new ArrayList<>(List.of(result.maxNodesDown(), result.unfinished()));
    assertTrue(result.rollouts().getFirst().ranStages());
    for (RolloutLog log : result.rollouts()) {
      String name = log.nodeWright().name();
      outcome.addAll(
          List.of(
              log.batches(), log.groups(), result.blockers().of(name), result.waits().of(name)));
    }
    return outcome;
  }
}
