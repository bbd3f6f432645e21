package io.nodewright.cli;

import static io.nodewright.cli.PlanCluster.nodeWright;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.nodewright.cli.plan.Plan;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A plan's batches, stages and interrupts equal those of the rollout that follows.
@Tag("sandbox")
@ExtendWith(PlanCluster.SharedResolver.class)
class PlanAccuracyTest {
  private final PlanCluster cluster;

  /// Other test classes share the cluster, and with it the audit log.
  private final int earlierWrites;

  PlanAccuracyTest(PlanCluster cluster) throws IOException {
    this.cluster = cluster;
    earlierWrites = cluster.pluginWrites().size();
  }

  @AfterEach
  void planStoredNothing() throws IOException {
    cluster.deleteNodeWrights();
    List<String> writes = cluster.pluginWrites().stream().skip(earlierWrites).toList();
    assertFalse(writes.isEmpty());
    assertEquals(List.of(), writes.stream().filter(uri -> !uri.contains("dryRun=All")).toList());
  }

  @Test
  void installUpgradeConfigChangeUninstallAndDeletion() throws IOException {
    cluster.startPod("evicted", 3);
    assertEquals(
        new Plan.Summary(true, 3, 2, 3, 0, 1, 2, false),
        applyAsPlanned(tune("1.0.0", "a", false)).summary());
    assertEquals(List.of(), cluster.client().pods().inNamespace("default").list().getItems());
    assertEquals(0, cluster.plan(tune("1.0.0", "a", false), "--detailed-exitcode").code());
    assertEquals(2, cluster.plan(tune("1.1.0", "a", false), "--detailed-exitcode").code());

    assertEquals(3, applyAsPlanned(tune("1.1.0", "a", false)).summary().reboots());
    assertEquals(3, applyAsPlanned(tune("1.1.0", "b", false)).summary().serviceRestarts());
    assertEquals(3, applyAsPlanned(tune("1.1.0", "b", true)).summary().reboots());

    Plan deletion = PlanCluster.parse(cluster.run("plan", "--delete", "tune", "-o", "json"));
    assertEquals(3, deletion.summary().nodes());
    assertHappens(deletion, cluster::deleteNodeWrights);
  }

  @Test
  @Tag("slow")
  void exponentialPolicyFromTheSameInput() throws IOException {
    String policy =
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: DeploymentPolicy
        metadata: {name: doubling}
        spec:
          default: {budget: {percent: 100}, strategy: {exponential: {}}}
        """;
    Plan plan =
        applyAsPlanned(
            policy
                + nodeWright(
                    "canary",
                    "0 1 2 3 4 5 6",
                    "deploymentPolicy: doubling",
                    "packages: {grub: {version: 1.0.0, image: example/grub, interrupt: {type: reboot}}}"));

    assertEquals(
        List.of(1, 2, 4),
        plan.rollouts().getFirst().batches().stream().map(each -> each.nodes().size()).toList());
  }

  @Test
  @Tag("slow")
  void groupsInTheLeastDisruptiveOrder() throws IOException {
    cluster.labelCliques();
    cluster.startPod("last", 1);

    Plan plan =
        applyAsPlanned(
            nodeWright(
                "grouped",
                "1 2 4 5",
                "interruptionBudget: {count: 3}",
                "rollout: {nodeOrder: LeastDisruptive, groupBy: nvidia.com/gpu.clique}",
                "packages: {grub: {version: 1.0.0, image: example/grub, interrupt: {type: reboot}}}"));

    assertEquals(
        List.of(List.of("hollow-2", "hollow-5"), List.of("hollow-1", "hollow-4")),
        plan.rollouts().getFirst().batches().stream().map(Plan.Batch::nodes).toList());
  }

  private static String tune(String version, String config, boolean uninstall) {
    return nodeWright(
        "tune",
        "1 2 3",
        "interruptionBudget: {count: 2}",
        "packages:",
        "  grub: {version: %s, image: example/grub, interrupt: {type: reboot},".formatted(version),
        "    uninstall: {enabled: true, apply: %s}}".formatted(uninstall),
        "  cron: {version: 1.0.0, image: example/cron, configMap: {tab: %s},".formatted(config),
        "    configInterrupts: {tab: {type: service, services: [cron]}},",
        "    uninstall: {enabled: true, apply: false}}");
  }

  private Plan applyAsPlanned(String manifests) throws IOException {
    Plan plan = PlanCluster.parse(cluster.plan(manifests, "-o", "json"));
    assertHappens(plan, () -> cluster.rollOut(plan.rollouts().getFirst().nodeWright(), manifests));
    return plan;
  }

  private void assertHappens(Plan plan, Runnable change) {
    assertEquals(List.of(), plan.blockers());
    Plan.Rollout rollout = plan.rollouts().getFirst();
    Map<String, List<String>> steps = new TreeMap<>();
    for (Plan.Group group : rollout.groups()) {
      for (String node : group.nodes()) {
        group.stages().forEach((ref, stages) -> steps.put(node + " " + ref, stages));
        steps.put(node, group.interrupts().stream().map(Plan.Disruption::type).toList());
      }
    }
    steps.values().removeIf(List::isEmpty);
    try (ObservedRollout observed = new ObservedRollout(cluster.client())) {
      change.run();
      assertEquals(observed.steps(), steps);
      assertEquals(observed.batches(), rollout.batches().stream().map(Plan.Batch::nodes).toList());
    }
  }
}
