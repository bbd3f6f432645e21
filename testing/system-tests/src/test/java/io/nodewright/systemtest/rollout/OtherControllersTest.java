package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.nodewright.api.Keys;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests behavior that needs a real control plane: field ownership, dry-run evictions, defaulting
/// and garbage collection.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OtherControllersTest {
  private static final String AUTOSCALER = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
  private static final String KARPENTER = "karpenter.sh/do-not-disrupt";

  static final String GUARDED_POD =
      """
    apiVersion: v1
    kind: Pod
    metadata: {name: db, namespace: default, labels: {app: db}}
    spec:
      nodeName: hollow-0
      tolerations: [{operator: Exists}]
      containers: [{name: c, image: nodewright.local/workload}]
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: db, namespace: default}
    spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
    """;

  private final RolloutCluster cluster;

  OtherControllersTest() throws IOException {
    cluster =
        new RolloutCluster(
            options -> options.withNodes(0).withHollowNodes(2).withWorkloads(), Map.of());
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @Test
  void aRebootRespectsOtherOwnersPodsAnnotationsAndCordons() {
    cluster.annotate("hollow-0", KARPENTER, "true").apply(GUARDED_POD);
    cluster.until("the pod runs", () -> "Running".equals(pod().getStatus().getPhase()));
    create("reboot", "hollow-0", "interrupt: {type: reboot}");
    cluster.until(
        "the reboot waits", () -> cluster.condition("reboot", "DrainBlocked").isPresent());
    assertEquals("true", node().getMetadata().getAnnotations().get(AUTOSCALER));

    applyAsHealthChecker(true);
    cluster
        .client()
        .policy()
        .v1()
        .podDisruptionBudget()
        .inNamespace("default")
        .withName("db")
        .delete();
    cluster.await("reboot", Status.COMPLETE);

    assertNull(pod().getMetadata().getDeletionTimestamp(), "a dry run evicts nothing");
    assertNull(node().getMetadata().getAnnotations().get(AUTOSCALER));
    assertEquals("true", node().getMetadata().getAnnotations().get(KARPENTER));
    assertEquals(true, node().getSpec().getUnschedulable());
    applyAsHealthChecker(false);
    assertNull(node().getSpec().getUnschedulable(), "the health checker was the only owner");
  }

  @Test
  void aForegroundDeletionRunsOneUninstall() {
    create("foreground", "hollow-1", "uninstall: {enabled: true}");
    cluster.await("foreground", Status.COMPLETE);
    Set<String> uninstalls = ConcurrentHashMap.newKeySet();
    try (SharedIndexInformer<Job> jobs =
        cluster
            .client()
            .batch()
            .v1()
            .jobs()
            .inAnyNamespace()
            .withLabel(Keys.STAGE, "uninstall")
            .runnableInformer(0)) {
      jobs.addEventHandler(
              new ResourceEventHandler<>() {
                @Override
                public void onAdd(Job job) {
                  uninstalls.add(job.getMetadata().getUid());
                }

                @Override
                public void onUpdate(Job before, Job after) {}

                @Override
                public void onDelete(Job job, boolean finalStateUnknown) {}
              })
          .run();
      cluster
          .client()
          .resources(NodeWright.class)
          .withName("foreground")
          .withPropagationPolicy(DeletionPropagation.FOREGROUND)
          .delete();
      cluster.until(
          "it is uninstalled and gone",
          () -> !uninstalls.isEmpty() && !cluster.status("foreground").present());
    }
    assertEquals(1, uninstalls.size());
  }

  @Test
  void theConfigOfAnInstalledVersionOutlivesAForegroundDeletion() {
    create("upgrade", "hollow-1", "uninstall: {enabled: true}, configMap: {setting: old}");
    cluster.await("upgrade", Status.COMPLETE);
    var nodeWright = cluster.client().resources(NodeWright.class).withName("upgrade");
    var configMaps = cluster.client().configMaps().inAnyNamespace().withLabel(Keys.NAME, "upgrade");
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    String pause = "\"metadata\": {\"annotations\": {\"" + Keys.PAUSE + "\": \"%s\"}}";
    nodeWright.patch(
        merge,
        """
      {%s, "spec": {"packages": {"tune": {"version": "2.0.0", "configMap": {"setting": "new"}}}}}
      """
            .formatted(pause.formatted(true)));
    cluster.until(
        "the old ConfigMap has no owner",
        () ->
            configMaps.list().getItems().stream()
                .anyMatch(map -> map.getMetadata().getOwnerReferences().isEmpty()));

    nodeWright.withPropagationPolicy(DeletionPropagation.FOREGROUND).delete();
    cluster.until(
        "the garbage collector has finished",
        () -> !nodeWright.get().getFinalizers().contains("foregroundDeletion"));
    assertTrue(
        configMaps.list().getItems().stream()
            .anyMatch(map -> map.getData().equals(Map.of("setting", "old"))));

    nodeWright.patch(merge, "{%s}".formatted(pause.formatted(false)));
    cluster.until(
        "nothing is left",
        () -> nodeWright.get() == null && configMaps.list().getItems().isEmpty());
  }

  private void create(String name, String node, String packageField) {
    cluster.label(node, "test", name);
    NodeWright created =
        cluster
            .client()
            .resource(
                cluster
                    .client()
                    .getKubernetesSerialization()
                    .unmarshal(
                        """
    apiVersion: nodewright.nvidia.com/v1alpha1
    kind: NodeWright
    metadata: {name: %1$s}
    spec:
      nodeSelectors: {matchLabels: {test: %1$s}}
      packages: {tune: {version: 1.0.0, image: example/tune, %2$s}}
    """
                            .formatted(name, packageField),
                        NodeWright.class))
            .create();
    assertEquals(0L, created.getStatus().observedGeneration(), "kstatus needs the default");
    assertEquals(PublishedStatus.NONE, NodeWrightViews.of(created).status());
  }

  private void applyAsHealthChecker(boolean cordon) {
    NodeBuilder node = new NodeBuilder().withNewMetadata().withName("hollow-0").endMetadata();
    if (cordon) {
      node.withNewSpec().withUnschedulable(true).endSpec();
    }
    cluster.client().resource(node.build()).fieldManager("health-checker").serverSideApply();
  }

  private Node node() {
    return cluster.client().nodes().withName("hollow-0").get();
  }

  private Pod pod() {
    return cluster.client().pods().inNamespace("default").withName("db").get();
  }
}
