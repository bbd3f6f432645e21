package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.node.DisruptionAnnotation;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// The chart's operator and the plugin beside webhooks, Flux, restores and load balancers.
@Tag("sandbox")
@ExtendWith(PlanCluster.SharedResolver.class)
record SharedClusterOnServerTest(PlanCluster cluster) {
  private static final String EXCLUDED = "node.kubernetes.io/exclude-from-external-load-balancers";
  private static final String PACKAGES =
      "packages: {tool: {version: 1.0.0, image: example/tool, interrupt: {type: reboot}}}";

  @AfterEach
  void cleanUp() {
    cluster.deleteNodeWrights();
    cluster.client().resources(MaintenancePolicy.class).delete();
  }

  @Test
  void eachMutatedJobRunsOnce() throws IOException {
    try (JobWebhook webhook = new JobWebhook(cluster.sandbox, "CREATE")) {
      cluster.rollOut(
          "mutated",
          PlanCluster.nodeWright("mutated", "0", "rollout: {preflight: true}", PACKAGES));

      assertEquals(5, webhook.jobs().size(), webhook.jobs()::toString);
      Await.until(
          "no sidecar runs",
          PlanCluster.TIMEOUT,
          () ->
              cluster
                  .client()
                  .pods()
                  .inAnyNamespace()
                  .withLabel("injected")
                  .list()
                  .getItems()
                  .isEmpty());
    }
  }

  @Test
  @Tag("slow")
  void aCanaryRolloutSurvivesTheWebhookAndFluxSyncs(@TempDir Path folder) throws IOException {
    String manifest =
        PlanCluster.nodeWright("synced", "0 1 2", "rollout: {pauseAt: [1]}", PACKAGES);
    Path file = Files.writeString(folder.resolve("synced.yaml"), manifest);
    try (JobWebhook webhook = new JobWebhook(cluster.sandbox, "CREATE")) {
      syncUntil(file, "AwaitingApproval");
      succeeds("rollout approve synced --yes");
      succeeds("pause synced --yes");
      succeeds("disable synced --yes");
      cluster
          .client()
          .resources(NodeWright.class)
          .withName("synced")
          .patch(
              new PatchContext.Builder()
                  .withPatchType(PatchType.JSON_MERGE)
                  .withFieldManager("kubectl-annotate")
                  .build(),
              "{\"metadata\":{\"annotations\":{\"by\":\"kubectl\"}}}");

      sync(file);

      Set<String> kept = synced().getMetadata().getAnnotations().keySet();
      assertTrue(
          kept.containsAll(List.of(Keys.PAUSE, Keys.DISABLE, Keys.APPROVED)), kept::toString);
      assertFalse(kept.contains("by"), "Flux removes what kubectl wrote");
      succeeds("enable synced --yes");
      succeeds("resume synced --yes");
      syncUntil(file, "Ready");
      assertEquals(12, webhook.jobs().size(), webhook.jobs()::toString);
    }
    syncUntil(Files.writeString(file, manifest.replace("1.0.0", "2.0.0")), "AwaitingApproval");
    assertTrue(
        succeeds("rollout undo synced --yes").err().contains("Flux manages this NodeWright"));
  }

  @Test
  void aMutatedJobKeepsItsResultAndCanBePaused() throws IOException {
    var jobs = cluster.client().batch().v1().jobs().inAnyNamespace().withLabel(Keys.NAME, "late");
    try (JobWebhook _ = new JobWebhook(cluster.sandbox, "CREATE")) {
      cluster.sandbox.apply(
          PlanCluster.nodeWright(
              "late",
              "0",
              "packages: {tool: {version: 1.0.0, image: example/tool, agentImageOverride: 'example/app:1'}}"));
      Await.until(
          "the webhook's TTL is replaced",
          PlanCluster.TIMEOUT,
          () ->
              jobs.list().getItems().stream()
                  .anyMatch(job -> job.getSpec().getTtlSecondsAfterFinished() > 0));
    }

    try (JobWebhook _ = new JobWebhook(cluster.sandbox, "CREATE, UPDATE")) {
      succeeds("pause late --yes");
      Await.until(
          "the Job that cannot be suspended is gone",
          PlanCluster.TIMEOUT,
          () -> jobs.list().getItems().isEmpty());
    }
  }

  @Test
  void pauseWarnsIfGitSetsItsAnnotation() {
    cluster
        .client()
        .resource(
            PlanCluster.nodeWright("git", "none", PACKAGES)
                .replace(
                    "name: git", "name: git, annotations: {%s: 'false'}".formatted(Keys.PAUSE)))
        .fieldManager("kustomize-controller")
        .serverSideApply();

    assertTrue(succeeds("pause git --yes").err().contains("Flux sets the annotation"));
    assertTrue(
        cluster
            .client()
            .resources(NodeWright.class)
            .withName("git")
            .require()
            .getMetadata()
            .getManagedFields()
            .stream()
            .noneMatch(each -> each.getManager().startsWith("kubectl")));
  }

  @Test
  void aRestoredJobOrPodIsRejected() {
    cluster.rollOut("restored", PlanCluster.nodeWright("restored", "0", PACKAGES));
    Map<String, String> labels =
        Map.of(
            Keys.NAME,
            "restored",
            Keys.STAGE,
            "interrupt",
            "velero.io/exclude-from-backup",
            "true");
    Job job =
        cluster
            .client()
            .batch()
            .v1()
            .jobs()
            .inAnyNamespace()
            .withLabels(labels)
            .list()
            .getItems()
            .getFirst();
    Pod pod =
        cluster.client().pods().inAnyNamespace().withLabels(labels).list().getItems().getFirst();
    assertEquals("nodewright-packages", pod.getSpec().getServiceAccountName());
    job.getSpec().setManualSelector(true);
    Pod ownerless = pod.edit().editMetadata().withOwnerReferences(List.of()).endMetadata().build();

    for (HasMetadata copy : List.<HasMetadata>of(job, pod, ownerless)) {
      copy.setMetadata(
          copy.getMetadata()
              .edit()
              .withName("copy")
              .withUid(null)
              .withManagedFields(List.of())
              .withResourceVersion(null)
              .build());
      assertRejectedAsACopy(
          cluster.client().resource(copy).fieldManager("kubectl")::serverSideApply);
      assertRejectedAsACopy(cluster.client().resource(copy)::create);
      try (KubernetesClient restorer = asServiceAccount("system:serviceaccount:velero:velero")) {
        assertRejectedAsACopy(restorer.resource(copy)::create);
      }
    }
  }

  private KubernetesClient asServiceAccount(String user) {
    return new KubernetesClientBuilder()
        .withConfig(
            new ConfigBuilder(cluster.sandbox.clientConfig())
                .withImpersonateUsername(user)
                .withImpersonateGroups("system:masters")
                .build())
        .build();
  }

  private static void assertRejectedAsACopy(Executable create) {
    String error =
        String.valueOf(assertThrows(KubernetesClientException.class, create).getMessage());
    assertTrue(error.contains("a copy of a NodeWright Job or pod"), error);
  }

  @Test
  void aDeniedNodeUpdateIsQuoted() {
    String policy =
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: no-cordons}
        spec:
          matchConstraints:
            resourceRules:
              - {apiGroups: [""], apiVersions: [v1], resources: [nodes], operations: [UPDATE]}
          validations:
            - {expression: "!has(object.spec.unschedulable)", message: cordons need a ticket}
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: no-cordons}
        spec: {policyName: no-cordons, validationActions: [Deny]}
        """;
    String manifest = PlanCluster.nodeWright("denied", "5", PACKAGES);
    cluster.sandbox.apply(policy);
    try {
      Await.until("the policy is in effect", PlanCluster.TIMEOUT, this::deniesCordons);
      cluster.sandbox.apply(manifest);

      Await.until(
          "explain quotes the denial",
          PlanCluster.TIMEOUT,
          () -> succeeds("explain denied").out().contains("cordons need a ticket"));
      assertTrue(cluster.run("wait", "denied", "--timeout", "1s").err().contains("need a ticket"));
    } finally {
      cluster.client().resourceList(policy).delete();
    }

    cluster.rollOut("denied", manifest);
    assertFalse(succeeds("explain denied").out().contains("ticket"));
  }

  private boolean deniesCordons() {
    try {
      cluster
          .client()
          .nodes()
          .withName("hollow-5")
          .patch(
              new PatchContext.Builder()
                  .withPatchType(PatchType.JSON_MERGE)
                  .withDryRun(List.of("All"))
                  .build(),
              "{\"spec\":{\"unschedulable\":true}}");
      return false;
    } catch (KubernetesClientException _) {
      return true;
    }
  }

  @Test
  void aNodeLeavesTheLoadBalancerBeforeItsFirstEviction() throws IOException {
    String policy =
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: MaintenancePolicy
        metadata: {name: traffic}
        spec: {maxUnavailable: 1, whileDisrupted: {labels: {%s: "true"}, drainDelay: 1h}}
        """
            .formatted(EXCLUDED);
    String manifest = PlanCluster.nodeWright("traffic", "6", PACKAGES);
    cluster.sandbox.apply(policy);
    cluster.startPod("served", 6);
    String plan = cluster.plan(manifest).out();
    assertTrue(plan.contains("1 reboot") && !plan.contains("Blockers"), plan);
    assertTrue(plan.contains(EXCLUDED + "=true") && plan.contains("1h"), plan);

    cluster.sandbox.apply(manifest);
    Await.until(
        "the drain is delayed",
        PlanCluster.TIMEOUT,
        () -> succeeds("explain traffic").out().contains("drainDelay"));
    assertEquals("true", node().getLabels().get(EXCLUDED));
    assertNull(
        cluster
            .client()
            .pods()
            .inNamespace("default")
            .withName("served")
            .require()
            .getMetadata()
            .getDeletionTimestamp());

    cluster.rollOut("traffic", policy.replace("1h", "1s"));
    assertNull(node().getLabels().get(EXCLUDED));
    assertNull(node().getAnnotations().get(DisruptionAnnotation.DO_NOT_REPAIR));
  }

  @Test
  void aResetRemovesWhatAVanishedNodeWrightAdded() {
    cluster.patchNode(
        6,
        JsonMapper.shared()
            .writeValueAsString(
                Map.of(
                    "metadata",
                    Map.of(
                        "labels",
                        Map.of("down", "true"),
                        "annotations",
                        Map.of(
                            Keys.nodeState("gone"),
                            "{}",
                            Keys.cordon("gone"),
                            "true",
                            Keys.SCALE_DOWN_GUARDS,
                            "karpenter.sh/do-not-disrupt",
                            "karpenter.sh/do-not-disrupt",
                            "true",
                            DisruptionAnnotation.DO_NOT_REPAIR,
                            "true",
                            Keys.DISRUPTION,
                            "{\"holders\":[\"gone\"],\"labels\":{\"down\":\"true\"},\"rebooting\":\"gone\"}")))));

    succeeds("reset gone --yes");

    assertNull(node().getLabels().get("down"));
    assertEquals(
        List.of(),
        node().getAnnotations().keySet().stream()
            .filter(key -> key.startsWith("karpenter") || key.equals(Keys.DISRUPTION))
            .toList());
  }

  @Test
  @Tag("slow")
  void aForegroundDeletionRunsNoUnapprovedReboot() {
    String packages =
        "packages: {tool: {image: example/tool, uninstall: {enabled: true}, version: %s}}";
    cluster.rollOut("pruned", PlanCluster.nodeWright("pruned", "0 1", packages.formatted("1.0.0")));
    cluster.startPod("kept", 1);
    cluster.sandbox.apply(
        PlanCluster.nodeWright(
            "pruned",
            "0 1",
            "rollout: {pauseAt: [1]}",
            packages.formatted("2.0.0, interrupt: {type: reboot}")));
    var pruned = cluster.client().resources(NodeWright.class).withName("pruned");
    Await.until(
        "the canary is done", PlanCluster.TIMEOUT, () -> has(pruned.require(), "AwaitingApproval"));

    pruned.withPropagationPolicy(DeletionPropagation.FOREGROUND).delete();
    Await.until("it is gone", PlanCluster.TIMEOUT, () -> pruned.get() == null);

    assertEquals(
        1,
        cluster
            .client()
            .pods()
            .inNamespace("default")
            .withName("kept")
            .withGracePeriod(0)
            .delete()
            .size());
    assertEquals(
        List.of(),
        cluster
            .client()
            .apps()
            .controllerRevisions()
            .inAnyNamespace()
            .withLabel(Keys.NAME, "pruned")
            .list()
            .getItems());
  }

  private void syncUntil(Path manifest, String condition) {
    sync(manifest); // the first run builds the program
    Await.until(
        condition,
        PlanCluster.TIMEOUT,
        () -> {
          sync(manifest);
          return has(synced(), condition);
        });
  }

  private static boolean has(NodeWright stored, String condition) {
    return NodeWrightViews.of(stored).status().trueCondition(condition).isPresent();
  }

  private void sync(Path manifest) {
    try {
      Commands.run(
          new ProcessBuilder(
              SourceCheckout.root().resolve("tools/flux-sync/run").toString(),
              cluster.sandbox.kubeconfig().toString(),
              manifest.toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private NodeWright synced() {
    return cluster.client().resources(NodeWright.class).withName("synced").require();
  }

  private ObjectMeta node() {
    return cluster.client().nodes().withName("hollow-6").require().getMetadata();
  }

  private CommandResult succeeds(String command) {
    CommandResult result = cluster.run(command.split(" ", -1));
    assertEquals(0, result.code(), result::toString);
    return result;
  }
}
