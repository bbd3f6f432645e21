package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.resource.PolicyViews;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.snapshot.EngineSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Checks that fast-forwarding never changes the result of a forecast.
@Tag("extended")
class ForecastTest {
  private static final int NODES = 9;
  private static final String POLICY =
      """
      metadata: {name: zones}
      spec:
        default: {budget: {percent: 100}, strategy: {exponential: {}}}
        compartments: [{name: a, selector: {matchLabels: {zone: z0}}, budget: {percent: 70}}]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      interruptionBudget: {count: 2}    | interruptionBudget: {percent: 40} | ''
      deploymentPolicy: zones           | serial: true                      | ''
      priority: 1, sequencing: all      | deploymentPolicy: zones           | ''
      interruptionBudget: {percent: 50} | priority: 1                       | maxUnavailable: 30%, soak: 1h
      rollout: {preflight: true}, deploymentPolicy: zones | rollout: {preflight: true} | maxUnavailable: 2
          interruptionBudget: {count: 4}    | deploymentPolicy: zones           | topology: {key: zone, maxDomains: 1}
      """)
  @Tag("slow")
  void installConfigChangeAndDeletion(String first, String second, String maintenance) {
    ClusterModel fast = cluster(maintenance);
    ClusterModel full = cluster(maintenance);
    Instant now = Instant.parse("2030-01-01T00:00:00Z");
    for (String step : List.of("install", "change", "delete")) {
      for (ClusterModel cluster : List.of(fast, full)) {
        change(cluster, "first", first, step);
        change(cluster, "second", second, step);
      }
      now = now.plus(Duration.ofDays(7));
      assertEquals(
          outcome(new Forecast(full, now).runOnAllNodes()),
          outcome(new Forecast(fast, now).run()),
          step);
    }
    assertEquals(Map.of(), fast.nodeWrights().all());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {count: 4}    | ''                                                         | 4
      {count: 4}    | maxUnavailable: 4, soak: 5s                                | 4
      {count: 20}   | ''                                                         | 9
      {percent: 70} | maxUnavailable: 2                                          | 2
      {count: 9}    | nodeSelector: {matchLabels: {zone: z0}}, maxUnavailable: 1 | 7
      """)
  void rollingReportsAsManyNodesDownAsItsBudgetsAllow(String budget, String maintenance, int down) {
    ClusterModel cluster = cluster(maintenance);
    String rollout = "rollout: {strategy: Rolling, groupBy: zone, pauseAt: [1]}";
    change(cluster, "first", rollout + ", interruptionBudget: " + budget, "install");

    Forecast.Result result = new Forecast(cluster, Instant.parse("2030-01-01T00:00:00Z")).run();

    assertEquals(down, result.maxNodesDown());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      node | ''                                   | 6
      all  | ''                                   | 4
      node | maxUnavailable: 5                    | 5
      node | topology: {key: zone, maxDomains: 1} | 3
      """)
  void rolloutsThatCanOverlapAddUp(String sequencing, String maintenance, int down) {
    ClusterModel cluster = cluster(maintenance);
    String first = "priority: 1, rollout: {strategy: Rolling}, interruptionBudget: {count: 2}";
    change(cluster, "first", first + ", sequencing: " + sequencing, "install");
    change(cluster, "second", "interruptionBudget: {count: 4}", "install");

    assertEquals(
        down, new Forecast(cluster, Instant.parse("2030-01-01T00:00:00Z")).run().maxNodesDown());
  }

  @Test
  void anOverrideThatIgnoresLimitsRaisesThePeak() {
    ClusterModel cluster = cluster("");
    MaintenancePolicy policy =
        parse("{metadata: {name: all}, spec: {maxUnavailable: 1}}", MaintenancePolicy.class);
    policy
        .getMetadata()
        .setAnnotations(
            Map.of(Keys.OVERRIDE_UNTIL, "2030-01-02T00:00:00Z", Keys.OVERRIDE_LIMITS, "true"));
    cluster.maintenance().apply(MaintenancePolicies.view(policy));
    String first = "priority: 1, rollout: {strategy: Rolling}, interruptionBudget: {count: 2}";
    change(cluster, "first", first, "install");
    change(cluster, "second", "interruptionBudget: {count: 4}", "install");

    assertEquals(
        6, new Forecast(cluster, Instant.parse("2030-01-01T00:00:00Z")).run().maxNodesDown());
  }

  @Test
  void aSoakIsShownWithoutItsSimulatedEnd() {
    ClusterModel cluster = cluster("maxUnavailable: 1, soak: 90m");
    Node soaking = cluster.nodes().object("n0");
    soaking.getMetadata().getLabels().put("early", "x");
    cluster.nodes().add(soaking);
    change(cluster, "early", "nodeSelectors: {matchLabels: {early: x}}", "install");
    new Forecast(cluster, Instant.parse("2030-01-01T00:00:00Z")).run();
    change(cluster, "first", "nodeSelectors: {matchLabels: {zone: z1}}", "install");

    Forecast.Result result = new Forecast(cluster, Instant.parse("2030-01-01T00:00:00Z")).run();

    assertEquals(
        List.of(
            "MaintenancePolicy all allows 1 unavailable node(s) and has 1: n0 (soaking for 1h30m)"),
        result.waits().of("first").stream()
            .filter(each -> each.reason().equals("MaintenanceBudget"))
            .map(Plan.WaitCause::message)
            .toList());
  }

  @Test
  void anOverdueWaitIsABlocker() {
    ClusterModel cluster = cluster("");
    String stored =
        """
        metadata: {name: first}
        spec: {packages: {base: {version: 1.0.0, image: base}}}
        status:
          waits: [{reason: Overdue, node: n0, since: "2029-12-31T00:00:00Z", message: a Job stays}]
        """;
    cluster.nodeWrights().add(NodeWrightViews.of(parse(stored, NodeWright.class)));

    Forecast.Result result = new Forecast(cluster, Instant.parse("2030-01-01T00:00:00Z")).run();

    assertEquals(
        List.of("a Job stays"),
        result.blockers().of("first").stream().map(Plan.WaitCause::message).toList());
  }

  private static List<Object> outcome(Forecast.Result result) {
    List<Object> outcome = new ArrayList<>(List.of(result.maxNodesDown()));
    for (RolloutLog log : result.rollouts()) {
      assertEquals(List.of(), result.blockers().of(log.nodeWright().name()));
      assertEquals(NODES, log.groups().getFirst().nodes().size());
      assertEquals(
          NODES,
          log.batches().stream().flatMap(batch -> batch.nodes().stream()).distinct().count());
      outcome.addAll(List.of(log.batches(), log.groups()));
    }
    return outcome;
  }

  static void change(ClusterModel cluster, String name, String spec, String step) {
    if (step.equals("delete")) {
      cluster.nodeWrights().delete(name);
    } else {
      String manifest =
          """
      metadata: {name: %s}
      spec: {%s, packages: {
        base: {version: 1.0.0, image: base, configMap: {key: %s}, configInterrupts: {key: {type: reboot}}},
        boot: {version: 1.0.0, image: boot, dependsOn: {base: 1.0.0}, interrupt: {type: reboot}, uninstall: {enabled: true}}}}
      """
              .formatted(name, spec, step);
      cluster.nodeWrights().apply(NodeWrightViews.of(parse(manifest, NodeWright.class)));
    }
  }

  static ClusterModel cluster(String maintenance) {
    return cluster(maintenance, NODES, _ -> List.of());
  }

  static ClusterModel cluster(String maintenance, int nodes, Function<String, List<PodView>> pods) {
    return cluster(maintenance, nodes, new PodModel(pods, _ -> Optional.empty(), List::of));
  }

  static ClusterModel cluster(String maintenance, int nodes, PodModel pods) {
    ClusterModel cluster =
        new ClusterModel(EngineSettings.standard("agent", "v0.21.0"), new NodeModel(), pods);
    for (int i = 0; i < nodes; i++) {
      String node =
          """
          metadata: {name: n%1$d, uid: u%1$d, labels: {zone: z%2$d}}
          spec: {}
          status: {nodeInfo: {bootID: b}, conditions: [{type: Ready, status: "True"}]}
          """
              .formatted(i, i % 3);
      cluster.nodes().add(parse(node, Node.class));
    }
    cluster.policies().put("zones", PolicyViews.of(parse(POLICY, DeploymentPolicy.class)));
    if (!maintenance.isEmpty()) {
      String policy = "{metadata: {name: all}, spec: {%s}}".formatted(maintenance);
      cluster.maintenance().apply(MaintenancePolicies.view(parse(policy, MaintenancePolicy.class)));
    }
    return cluster;
  }

  static <T> T parse(String yaml, Class<T> type) {
    return YAMLMapper.shared().readValue(yaml, type);
  }

  @Test
  void aCanaryThatHasNotRunIsNotCalledHealthy() {
    ClusterModel cluster = cluster("");
    change(cluster, "first", "rollout: {pauseAt: [1]}", "install");

    Forecast.Result result = new Forecast(cluster, Instant.parse("2030-01-01T00:00:00Z")).run();

    assertEquals(
        List.of("revision 1 has reached 1 node(s) and waits for approval"),
        result.waits().of("first").stream().map(Plan.WaitCause::message).toList());
  }
}
