package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.engine.status.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests what protects nodes around a cordon, against a real control plane. Each test selects its
/// own nodes by the label `case`.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CordonSafeguardsTest {
  private static final List<String> CASES =
      List.of("lifted", "pending", "pending", "refused", "refused");

  /// Denies the pods of the NodeWright `refused`. It also leaves a Job's start time, which cannot
  /// be changed later, for the test to set.
  private static final String POLICY =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: no-pods}
      spec:
        matchConstraints:
          objectSelector: {matchLabels: {nodewright.nvidia.com/name: refused}}
          resourceRules:
          - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
          - {apiGroups: [batch], apiVersions: [v1], operations: [UPDATE], resources: [jobs/status]}
        matchConditions:
        - {name: stage, expression: "object.metadata.labels['nodewright.nvidia.com/stage'] == 'apply'"}
        validations:
        - expression: >-
            object.kind == 'Job'
            && (has(oldObject.status.startTime) || request.userInfo.username == 'sandbox-admin')
          message: no pods here
      """;

  private final RolloutCluster cluster;

  CordonSafeguardsTest() throws IOException {
    cluster = new RolloutCluster(options -> options.withNodes(CASES.size()), Map.of());
  }

  @BeforeAll
  void start() throws IOException {
    cluster.image(
        "waiting",
        TrivialPackage.files(
            "1.0.0",
            "#!/bin/bash\ntouch /etc/started\nuntil [ -e /etc/released ]; do sleep 0.2; done\n"));
    for (int i = 0; i < CASES.size(); i++) {
      cluster.label("node-" + i, "case", CASES.get(i));
    }
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @Test
  void aCordonThatIsLiftedDuringAStageIsRestored() throws IOException {
    apply("lifted", "{}");
    cluster.until("the stage runs", () -> started("node-0"));
    assertTrue(cordoned("node-0"));

    cluster
        .client()
        .nodes()
        .withName("node-0")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"unschedulable\":false}}");
    cluster.until("the cordon is back", () -> cordoned("node-0"));

    finishStage("node-0");
    cluster
        .await("lifted", Status.COMPLETE)
        .until("the node is released", () -> !cordoned("node-0"));
  }

  @Test
  void aNodeHasThePendingTaintUntilItsTurn() throws IOException {
    apply("pending", "{taintPendingNodes: true}");
    cluster.until("the waiting node is tainted", () -> started("node-1") && tainted("node-2"));
    assertFalse(tainted("node-1"));
    assertFalse(cordoned("node-2"));

    finishStage("node-1");
    cluster.until("its turn has come", () -> cordoned("node-2"));
    assertFalse(tainted("node-1") || tainted("node-2"));
    finishStage("node-2");
  }

  @Test
  void aNodeWhoseFirstPodIsRefusedIsReleasedAndNoOtherIsCordoned() {
    cluster
        .apply(POLICY)
        .apply(
            """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: no-pods}
        spec: {policyName: no-pods, validationActions: [Deny]}
        """);
    cluster.until("the policy is in force", this::podsAreRefused);
    apply("refused", "{}");
    cluster.until(
        "the Job controller reports the refusal",
        () ->
            cluster.client().v1().events().inNamespace("nodewright").list().getItems().stream()
                .anyMatch(event -> event.getMessage().contains("no pods here")));
    assertTrue(cordoned("node-3"));

    // Saves waiting for the ten minutes.
    cluster
        .client()
        .resource(refusedJobs().getFirst())
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\":{\"startTime\":\"%s\"}}"
                .formatted(Instant.now().minus(Duration.ofMinutes(10))));
    cluster.until("the node is released", () -> !cordoned("node-3") && startRefused());
    assertEquals(List.of(), refusedJobs());
    assertFalse(started("node-3"));
    assertFalse(cordoned("node-4"));
  }

  private boolean startRefused() {
    return cluster
        .condition("refused", "NodesHeld")
        .filter(held -> held.message().matches("(?s).*node-3 was drained.*no pods here.*"))
        .isPresent();
  }

  private boolean podsAreRefused() {
    try {
      cluster
          .client()
          .resource(
              new PodBuilder()
                  .withNewMetadata()
                  .withName("probe")
                  .withNamespace("nodewright")
                  .addToLabels(Keys.NAME, "refused")
                  .addToLabels(Keys.STAGE, "apply")
                  .endMetadata()
                  .withNewSpec()
                  .addNewContainer()
                  .withName("probe")
                  .withImage("probe")
                  .endContainer()
                  .endSpec()
                  .build())
          .dryRun()
          .create();
      return false;
    } catch (KubernetesClientException e) {
      return String.valueOf(e.getMessage()).contains("no pods here");
    }
  }

  private List<Job> refusedJobs() {
    return cluster
        .client()
        .batch()
        .v1()
        .jobs()
        .inNamespace("nodewright")
        .withLabels(Map.of(Keys.NAME, "refused", Keys.STAGE, "apply"))
        .list()
        .getItems();
  }

  private void apply(String name, String rollout) {
    cluster.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %1$s}
        spec:
          nodeSelectors: {matchLabels: {case: %1$s}}
          interruptionBudget: {count: 1}
          rollout: %2$s
          packages:
            pkg: {version: 1.0.0, image: nodewright.local/waiting, interrupt: {type: reboot}}
        """
            .formatted(name, rollout));
  }

  private boolean started(String node) {
    return Files.exists(cluster.sandbox().node(node).file("/etc/started"));
  }

  private void finishStage(String node) throws IOException {
    Files.createFile(cluster.sandbox().node(node).file("/etc/released"));
  }

  private boolean cordoned(String node) {
    return Boolean.TRUE.equals(spec(node).getUnschedulable());
  }

  private boolean tainted(String node) {
    return spec(node).getTaints().stream()
        .anyMatch(
            taint ->
                taint.getKey().equals(Keys.PREFIX + "pending_pending")
                    && taint.getEffect().equals("PreferNoSchedule"));
  }

  private NodeSpec spec(String node) {
    return cluster.client().nodes().withName(node).require().getSpec();
  }
}
