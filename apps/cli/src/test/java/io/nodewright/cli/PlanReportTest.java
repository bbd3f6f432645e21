package io.nodewright.cli;

import static io.nodewright.cli.PlanCluster.nodeWright;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.cli.plan.Plan;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The output of `plan` for blockers, risks, invalid input and missing permissions.
@Tag("sandbox")
@ExtendWith(PlanCluster.SharedResolver.class)
class PlanReportTest {
  private static final String ONE = "interruptionBudget: {count: 1}";
  private static final String PLAIN = "packages: {motd: {version: 1.0.0, image: example/motd}}";
  private static final String REBOOT =
      "packages: {grub: {version: 1.0.0, image: example/grub, interrupt: {type: reboot}}}";

  private final PlanCluster cluster;
  private final GoldenText golden = new GoldenText();

  PlanReportTest(PlanCluster cluster) {
    this.cluster = cluster;
  }

  @AfterEach
  void cleanUp() {

    cluster.patchNode(0, "{\"spec\":{\"unschedulable\":false}}");
    cluster.deleteNodeWrights();
    cluster.client().pods().inNamespace("default").withGracePeriod(0).delete();
    cluster.patchNode(4, "{\"spec\":{\"taints\":null}}");
    enforce("privileged");
    cluster.client().resources(MaintenancePolicy.class).delete();
  }

  @Test
  void blockers() throws IOException {
    cluster.startPod("db", 1);
    cluster.startPod("training", 2);
    cluster.startPod("web", 3);
    cluster.disruptionBudget("db", 1, 1);
    cluster.disruptionBudget("web", 0, 1);
    cluster.patchNode(4, "{\"spec\":{\"taints\":[{\"key\":\"gpu\",\"effect\":\"NoSchedule\"}]}}");
    enforce("baseline");
    String manifests =
        nodeWright(
                "first",
                "1 2 3 4",
                ONE,
                REBOOT,
                "priority: 1",
                "sequencing: all",
                "podNonInterruptLabels: {matchLabels: {app: training}}")
            + nodeWright("second", "5", PLAIN, "runtimeRequired: true");

    plan("blocked", manifests);
    enforce("privileged");
    plan(
        "unmanaged-pod",
        nodeWright("bare", "3", REBOOT, "drainConfig: {force: false}"),
        "-o",
        "json");
    plan("zero-budget", nodeWright("zero", "5 6", PLAIN, "interruptionBudget: {count: 0}"));
    golden.matches("plan-blockers.txt");
  }

  @Test
  @Tag("slow")
  void scopeOrderingAndSkyhooks() throws IOException {
    String installed = nodeWright("base", "1 2", ONE, PLAIN);
    cluster.rollOut("base", installed);

    plan("unchanged", installed);
    plan("moved", nodeWright("base", "2 3", ONE, PLAIN) + nodeWright("later", "3", REBOOT));
    plan("no-selector", installed.replaceAll("  (nodeSelectors|interruptionBudget).*\n", ""));
    plan("no-match", nodeWright("none", "9", PLAIN) + "---\n{apiVersion: v1, kind: Secret}");
    plan(
        "new-node",
        nodeWright(
            "gate",
            "6",
            REBOOT,
            "runtimeRequired: true",
            "autoTaintNewNodes: true",
            "sequencing: all"));
    plan(
        "skyhooks",
        (installed + nodeWright("old", "5", PLAIN.replace("/motd", "/motd:1.0.0")))
            .replace("nodewright.nvidia", "skyhook.nvidia")
            .replace("NodeWright", "Skyhook"));
    golden.add(cluster.run("plan", "--delete", "base"), "plan", "--delete", "base");
    golden.add(cluster.run("plan", "--delete", "typo"), "plan", "--delete", "typo");
    golden.matches("plan-changes.txt");
  }

  @Test
  @Tag("slow")
  void schedulingIsSuggestedAndForecast() throws IOException {
    cluster.startPod("training", 1);
    cluster.startPod("db", 2);
    cluster.startPod("web", 3);
    cluster.disruptionBudget("db", 1, 1);
    String manifest =
        nodeWright(
            "gpu",
            "1 2 3 4 5 6",
            "interruptionBudget: {count: 2}",
            REBOOT,
            "podNonInterruptLabels: {matchLabels: {app: training}}",
            "rollout: {}");
    cluster.labelCliques();
    plan("defaults", manifest, "--detailed-exitcode");
    plan("ordered", manifest.replace("{}", "{nodeOrder: LeastDisruptive}"));
    plan(
        "all",
        manifest.replace(
            "{}",
            "{strategy: Rolling, nodeOrder: LeastDisruptive, groupBy: nvidia.com/gpu.clique}"));
    plan(
        "small-budget",
        nodeWright("small", "3 6", ONE, REBOOT)
            + nodeWright("typo", "4 5", ONE, PLAIN, "rollout: {strategy: Rolling, groupBy: rak}"));
    golden.matches("plan-scheduling.txt");
  }

  @Test
  void continuesARolloutThatIsUnderWay() throws IOException {
    cluster.startPod("training", 1);
    String manifest =
        nodeWright(
            "held", "1 2", ONE, REBOOT, "podNonInterruptLabels: {matchLabels: {app: training}}");
    cluster.sandbox.apply(manifest);
    Await.until(
        "the first node is cordoned",
        PlanCluster.TIMEOUT,
        () ->
            Boolean.TRUE.equals(
                cluster.client().nodes().withName("hollow-1").get().getSpec().getUnschedulable()));

    plan("unchanged", manifest, "--detailed-exitcode");
    plan(
        "paused",
        manifest.replace("held}", "held, annotations: {nodewright.nvidia.com/pause: 'true'}}"));
    golden.matches("plan-under-way.txt");
  }

  @Test
  @Tag("slow")
  void maintenancePoliciesFromFilesAndTheCluster() throws IOException {
    String policy =
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: MaintenancePolicy
        metadata: {name: leap-day}
        spec:
          maxUnavailable: 1
          soak: 10m
          windows: [{schedule: "0 3 29 2 *", duration: 15m}]
        """;
    String both = nodeWright("left", "1 2", REBOOT) + nodeWright("right", "3 4", REBOOT);
    assertEquals(4, PlanCluster.parse(cluster.plan(both, "-ojson")).summary().maxNodesDown());

    Plan fromFile = PlanCluster.parse(cluster.plan(policy + both, "-ojson"));
    cluster.sandbox.apply(policy);
    Plan fromCluster = PlanCluster.parse(cluster.plan(both, "-ojson"));
    for (Plan plan : List.of(fromFile, fromCluster)) {
      assertEquals(List.of(), plan.blockers());
      assertEquals(4, plan.summary().reboots());
      assertEquals(1, plan.summary().maxNodesDown());
      assertEquals(Set.of("MaintenanceWindow", "MaintenanceBudget"), reasons(plan.waits()));
    }
    assertEquals(0, cluster.plan(policy, "--detailed-exitcode").code());

    cluster.patchNode(0, "{\"spec\":{\"unschedulable\":true}}");
    Plan exhausted = PlanCluster.parse(cluster.plan(both, "-ojson"));
    assertEquals(0, exhausted.summary().reboots());
    assertEquals(Set.of("MaintenanceBudget"), reasons(exhausted.blockers()));
  }

  @Test
  void reportsEveryRejectedObject() throws IOException {
    cluster.rollOut("stored", nodeWright("stored", "9", PLAIN));
    CommandResult result =
        cluster.plan(
            nodeWright("stored", "1", PLAIN, "serail: true")
                + nodeWright("schema", "1", PLAIN, "interruptionBudget: {percent: 101}")
                + nodeWright("webhook", "1", PLAIN, "deploymentPolicy: missing"));

    assertEquals(1, result.code());
    assertLinesMatch(
        List.of(
            "Error: input.yaml:2: strict decoding error: unknown field \"spec.serail\"",
            "Error: input.yaml:10: .*spec.interruptionBudget.percent.* 100.*",
            "Error: input.yaml:18: admission webhook .*\"missing\" not found.*"),
        result.err().lines().toList());
  }

  @Test
  void missingPermissionsAreUnchecked() throws IOException {
    cluster.sandbox.apply(
        """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: viewer}
        rules: [{apiGroups: ["", nodewright.nvidia.com], resources: [nodes, nodewrights], verbs: [list]}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: viewer}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: viewer}
        subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
        """);
    String installed = nodeWright("notice", "1", PLAIN.replace("}}", ", configMap: {text: old}}}"));
    cluster.rollOut("notice", installed);

    plan(
        "valid",
        installed.replace("old", "new")
            + nodeWright("boot", "2", REBOOT)
            + nodeWright("staged", "3", PLAIN, "deploymentPolicy: hidden"),
        "--as=viewer");
    plan(
        "invalid",
        installed.replace("matchExpressions", "matchExpression")
            + nodeWright("field", "2", PLAIN, "serail: true")
            + nodeWright("type", "2", PLAIN, "priority: high")
            + nodeWright("rule", "2", PLAIN.replace("1.0.0", "latest"))
            + nodeWright("number", "2", PLAIN.replace("1.0.0", "1.10"))
            + nodeWright("boolean", "2", PLAIN.replace("}}", ", configMap: {enabled: yes}}}"))
            + nodeWright("quoted", "2", PLAIN, "priority: '1'")
            + "---\n{apiVersion: nodewright.nvidia.com/v1alpha1, kind: MaintenancePolicy, metadata: {name: typo}, spec: {healthChecks: [{name: gpus, node: has(node.status.alocatable)}]}}",
        "--as=viewer");
    golden.matches("plan-read-only.txt");
  }

  private void plan(String title, String manifests, String... flags) throws IOException {
    CommandResult result = cluster.plan(manifests, flags);
    // The estimate depends on how fast this machine ran the earlier rollouts.
    String untimed = result.out().replaceAll("  Time left: .*\n", "");
    golden.add(
        new CommandResult(result.code(), untimed, result.err()),
        Stream.concat(Stream.of("plan", "-f", title + ".yaml"), Stream.of(flags))
            .toArray(String[]::new));
  }

  private static Set<String> reasons(List<Plan.WaitCause> holds) {
    return holds.stream().map(Plan.WaitCause::reason).collect(Collectors.toSet());
  }

  private void enforce(String level) {
    cluster
        .client()
        .namespaces()
        .withName("nodewright")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/enforce\":\"%s\"}}}"
                .formatted(level));
  }
}
