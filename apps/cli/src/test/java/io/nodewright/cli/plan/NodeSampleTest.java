package io.nodewright.cli.plan;

import static io.nodewright.cli.plan.ForecastTest.change;
import static io.nodewright.cli.plan.ForecastTest.parse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.pod.PodViews;
import io.nodewright.api.resource.PolicyViews;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.engine.drain.PodView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Sampling nodes and replaying stages change the cost of a forecast, but not its result.
class NodeSampleTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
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
    ClusterModel sampled = mixedCluster(maintenance);
    ClusterModel whole = mixedCluster(maintenance);
    Instant now = NOW;
    for (String step : List.of("install", "change", "delete")) {
      for (ClusterModel cluster : List.of(sampled, whole)) {
        if (step.equals("change")) {
          putNewNodes(cluster, "PreferNoSchedule"); // an edit waits for every node
        }
        change(cluster, "first", first, step);
        change(cluster, "second", second, step);
      }
      now = now.plus(Duration.ofDays(70));
      assertEquals(
          outcome(new Forecast(whole, now).runWithoutFastForward()),
          outcome(new Forecast(sampled, now).run()),
          step);
      assertEquals(whole.pods().evictions("first"), sampled.pods().evictions("first"), step);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "maxUnavailable: 5%, soak: 1h"})
  void aFixedCountNeedsOnlyAFewNodesAtATime(String maintenance) {
    List<Integer> visibleAtDrain = new ArrayList<>();
    List<ClusterModel> model = new ArrayList<>();
    model.add(
        ForecastTest.cluster(
            maintenance,
            100,
            _ -> {
              visibleAtDrain.add(model.getFirst().nodes().visible().size());
              return List.of();
            }));
    change(model.getFirst(), "first", "interruptionBudget: {count: 2}", "install");

    Forecast.Result result = new Forecast(model.getFirst(), NOW).run();

    assertEquals(100, result.rollouts().getFirst().nodes().size());
    assertTrue(
        visibleAtDrain.stream().filter(size -> size < 20).count() > 90, visibleAtDrain::toString);
  }

  /// Has nodes that cannot run, or that use up a policy's budget, among those that can.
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
