package io.nodewright.cli;

import static io.nodewright.cli.PlanCluster.nodeWright;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.nodewright.cli.plan.Plan;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `plan` reports what would stall the input's rollouts, but not what stalls only other rollouts.
@Tag("sandbox")
@ExtendWith(PlanCluster.SharedResolver.class)
@Tag("slow")
class PlanStallsTest {
  private static final String REBOOT =
      "packages: {grub: {version: 1.0.0, image: example/grub, interrupt: {type: reboot}}}";
  private static final String ONE = "interruptionBudget: {count: 1}";
  private static final String TWO = "interruptionBudget: {count: 2}";
  private static final String CONTROLLER =
      "{apiVersion: example.com/v1, kind: Search, name: search, uid: search, controller: true}";
  private final PlanCluster cluster;

  PlanStallsTest(PlanCluster cluster) {
    this.cluster = cluster;
  }

  @AfterEach
  void cleanUp() {
    cluster.deleteNodeWrights();
    cluster.client().pods().inNamespace("default").withGracePeriod(0).delete();
    cluster.client().policy().v1().podDisruptionBudget().inNamespace("default").delete();
  }

  @Test
  void aBudgetWhoseReplacementsHaveNowhereToGo() throws IOException {
    startGuardedPods("search", CONTROLLER, 1, 1, 2, 2);
    startGuardedPods("uneven", CONTROLLER, 3, 4, 4);
    startGuardedPods("spread", CONTROLLER, 1, 2);
    startGuardedPods("bare", "", 5, 6);

    Plan together = plan(nodeWright("drain", "1 2 3 4 5 6", TWO, REBOOT));
    assertLinesMatch(
        List.of(
            ".hollow-1, hollow-2. .*default/search .*every node that could run a replacement.*",
            ".hollow-6. .*default/bare .*no controller.*"),
        together.blockers().stream().map(each -> each.nodes() + " " + each.message()).toList());
    assertLinesMatch(
        List.of("drain: the drains of hollow-3, hollow-4 can deadlock.*default/uneven.*"),
        together.warnings());
    assertEquals(List.of(), together.unchecked());

    Plan serial = plan(nodeWright("drain", "1 2", ONE, REBOOT));
    assertEquals(List.of(), serial.blockers());
    assertLinesMatch(
        List.of("Replacement pods under PodDisruptionBudget default/search: .*"),
        serial.unchecked());
    assertEquals(
        List.of(),
        plan(nodeWright("drain", "1 2", TWO, REBOOT, "drainConfig: {disableEviction: true}"))
            .blockers());
  }

  @Test
  void aBatchThatEvictsAWebhookWithNowhereToGo() throws IOException {
    startGuardedPods("hook", CONTROLLER, 1, 2);
    cluster.client().policy().v1().podDisruptionBudget().inNamespace("default").delete();
    cluster.sandbox.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: hook, namespace: default}
        spec: {selector: {app: hook}, ports: [{port: 443}]}
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: hook}
        webhooks:
          - name: hook.example.com
            admissionReviewVersions: [v1]
            sideEffects: None
            clientConfig: {service: {namespace: default, name: hook}}
            objectSelector: {matchLabels: {nodewright.nvidia.com/name: hooked}}
            rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        """);

    assertLinesMatch(
        List.of(
            "hooked: the drains of hollow-1, hollow-2 evict the last pod of Service default/hook.*hook.example.com.*"),
        plan(nodeWright("hooked", "1 2", TWO, REBOOT)).warnings());
    assertEquals(List.of(), plan(nodeWright("hooked", "1 2", ONE, REBOOT)).warnings());
    assertEquals(List.of(), plan(nodeWright("other", "1 2", TWO, REBOOT)).warnings());
  }

  @Test
  void healthChecksAreEvaluatedOrListedAsUnchecked(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("input.yaml"),
            policy(
                """
        healthChecks: [
          {name: all, node: "node.status.allocatable['nvidia.com/gpu'] == '8'"},
          {name: one, node: "node.metadata.labels.id != '2'"},
          {name: none, node: "node.metadata.name != ''"},
          {name: pulled, node: "has(node.status.images) || true"},
          {name: alerts, prometheus: {query: ALERTS}}]"""));

    CommandResult result =
        new InstalledPlugin(folder)
            .run(
                "bin/kubectl-nodewright",
                Map.of("KUBECONFIG", cluster.sandbox.kubeconfig().toString()),
                "plan",
                "-ojson",
                "-f",
                file.toString());

    assertEquals("", result.err());
    Plan plan = PlanCluster.parse(result);
    assertLinesMatch(
        List.of(
            ".*name=all.* 7 of 7 nodes today .hollow-0: .* is missing.*",
            ".*name=one.* 1 of 7 nodes today .hollow-2: .*"),
        plan.warnings().stream().filter(each -> each.contains(".node:")).toList());
    assertLinesMatch(
        List.of(".*: pulled is assumed to pass.*", ".*: alerts is assumed to pass.*"),
        plan.unchecked());
  }

  @Test
  void anotherNodeWrightsBlockerCountsOnlyIfItIsRelated() throws IOException {
    String done = nodeWright("done", "9", ONE, REBOOT);
    cluster.rollOut("done", done);
    cluster.startPod("training", 1);
    cluster.sandbox.apply(
        nodeWright(
            "theirs",
            "1 2",
            ONE,
            REBOOT,
            "priority: 5",
            "podNonInterruptLabels: {matchLabels: {app: training}}"));
    Await.until(
        "their first node is cordoned",
        PlanCluster.TIMEOUT,
        () ->
            Boolean.TRUE.equals(
                cluster.client().nodes().withName("hollow-1").get().getSpec().getUnschedulable()));
    String elsewhere = nodeWright("mine", "3", REBOOT);
    List<String> protectedPod = List.of("theirs NonInterruptPodsRunning");

    assertEquals(List.of(), blockers(elsewhere));
    assertEquals(List.of(), blockers(elsewhere + policy("maxUnavailable: 5")));
    assertEquals(protectedPod, blockers(elsewhere + policy("maxUnavailable: 1")));
    assertEquals(protectedPod, blockers(nodeWright("mine", "2", REBOOT)));
    assertEquals(List.of("theirs MaintenanceBudget"), blockers(policy("maxUnavailable: 0")));
    assertEquals(
        List.of("mine BudgetExhausted", "theirs EarlierNodeWright"),
        blockers(nodeWright("mine", "2", REBOOT, "priority: 1", "interruptionBudget: {count: 0}")));

    CommandResult unchanged = cluster.plan(done, "--detailed-exitcode");
    assertEquals(0, unchanged.code());
    assertLinesMatch(
        List.of(
            "The input changes nothing, but other NodeWrights have work left.",
            "Work of other NodeWrights: 2 nodes in 2 batches; 2 reboots, .*",
            ">> the rest >>"),
        unchanged.out().lines().toList());
  }

  @Test
  void anUnrelatedRolloutThatIsBlockedGetsNoEstimate() throws IOException {
    String others =
        nodeWright(
            "others", "1 2", ONE, REBOOT, "podNonInterruptLabels: {matchLabels: {app: training}}");
    cluster.rollOut("others", others);
    cluster.startPod("training", 2);
    cluster.sandbox.apply(others.replace("1.0.0", "2.0.0"));
    Await.until(
        "their last node is cordoned",
        PlanCluster.TIMEOUT,
        () ->
            Boolean.TRUE.equals(
                cluster.client().nodes().withName("hollow-2").get().getSpec().getUnschedulable()));

    assertEquals(
        List.of(false),
        plan(nodeWright("mine", "3", REBOOT)).rollouts().stream()
            .filter(each -> each.nodeWright().equals("others"))
            .map(each -> each.timeLeft() != null)
            .toList());
  }

  @Test
  void aMissingSecretOrConfigMapKeyIsABlocker() throws IOException {
    String secret =
        "---\n{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: nodewright}, stringData: {a: b}}\n";
    cluster.sandbox.apply(secret.formatted("license"));
    String manifest =
        nodeWright(
            "licensed",
            "1",
            "packages: {vendor: {version: 1.0.0, image: example/vendor, env: [",
            "  {name: A, valueFrom: {secretKeyRef: {name: license, key: a}}},",
            "  {name: B, valueFrom: {secretKeyRef: {name: license, key: b}}},",
            "  {name: C, valueFrom: {secretKeyRef: {name: absent, key: c, optional: true}}},",
            "  {name: D, valueFrom: {secretKeyRef: {name: later, key: a}}},",
            "  {name: E, valueFrom: {configMapKeyRef: {name: absent, key: e}}}]}}");

    assertEquals(
        List.of(
            "package vendor cannot start: Secret nodewright/license has no key b",
            "package vendor cannot start: Secret nodewright/later does not exist",
            "package vendor cannot start: ConfigMap nodewright/absent does not exist"),
        plan(manifest).blockers().stream().map(Plan.WaitCause::message).toList());

    String later = secret.formatted("later");
    assertEquals(2, blockers(manifest + later).size());
    assertEquals(3, blockers(manifest + later.replace("a: b", "other: b")).size());
    assertEquals(3, blockers(manifest + later.replace("nodewright", "default")).size());

    Plan together = plan(manifest + "---\n{apiVersion: example.com/v1, kind: ExternalSecret}\n");
    assertEquals(1, together.blockers().size());
    assertLinesMatch(
        List.of(">> others >>", "Secret nodewright/later: it does not exist yet; .*"),
        together.unchecked());
  }

  private Plan plan(String manifests) throws IOException {
    return PlanCluster.parse(cluster.plan(manifests, "-ojson"));
  }

  private List<String> blockers(String manifests) throws IOException {
    return plan(manifests).blockers().stream()
        .map(each -> each.nodeWright() + " " + each.reason())
        .toList();
  }

  private static String policy(String spec) {
    return "---\n{apiVersion: nodewright.nvidia.com/v1alpha1, kind: MaintenancePolicy, metadata: {name: pool}, spec: {%s}}\n"
        .formatted(spec);
  }

  /// Starts a pod on each of `nodes`, under a PodDisruptionBudget that allows one disruption. Node
  /// affinity restricts the pods to the first and last of these nodes.
  private void startGuardedPods(String app, String owner, int... nodes) {
    for (int i = 0; i < nodes.length; i++) {
      cluster.sandbox.apply(
          """
          apiVersion: v1
          kind: Pod
          metadata: {name: %s-%d, namespace: default, labels: {app: %s}, ownerReferences: [%s]}
          spec:
            nodeName: hollow-%d
            containers: [{name: app, image: example/app}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: id, operator: In, values: ["%d", "%d"]}]}]
          """
              .formatted(app, i, app, owner, nodes[i], nodes[0], nodes[nodes.length - 1]));
    }
    cluster.disruptionBudget(app, nodes.length - 1, nodes.length);
  }
}
