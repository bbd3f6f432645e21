package io.nodewright.systemtest.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.OperatorProcess;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A user's actions on a NodeWright that has one node to itself. Each action waits until the node
/// has run the stages that it calls for, exactly once, and the NodeWright is complete. The
/// package's version never changes, so each stage reuses the name of its previous Job.
final class OneNodeRollout {
  private static final List<String> INSTALL =
      List.of("apply", "config", "interrupt", "post-interrupt");
  private static final List<String> RECONFIGURE = List.of("config", "interrupt", "post-interrupt");
  private static final List<String> UNINSTALL = List.of("uninstall", "uninstall-interrupt");

  private final ProxiedCluster cluster;
  private final String name;
  private final String node;
  private final Map<String, Integer> expectedRuns = new TreeMap<>();
  private int config;

  OneNodeRollout(ProxiedCluster cluster, String name, String node) {
    this.cluster = cluster;
    this.name = name;
    this.node = node;
  }

  void install() {
    create();
    awaitComplete("the install");
  }

  /// Creates the NodeWright without waiting.
  void create() {
    expect(INSTALL);
    apply();
  }

  void edit() {
    config++;
    expect(RECONFIGURE);
    apply();
    awaitComplete("a config edit");
  }

  /// Removes the package's record from the node, as `kubectl nodewright package rerun` does.
  void rerun() {
    expect(INSTALL);
    node()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"{}\"}}}".formatted(Keys.nodeState(name)));
    awaitComplete("a rerun");
  }

  /// Deletes the Jobs whose TTL is running, as the TTL controller would later. Does not wait, so
  /// that the next action races with the deletions.
  void expireJobs() {
    var jobs = cluster.client().batch().v1().jobs().inNamespace(OperatorProcess.NAMESPACE);
    for (Job job : jobs.withLabel(Keys.NAME, name).list().getItems()) {
      if (job.getStatus().getCompletionTime() != null
          && job.getSpec().getTtlSecondsAfterFinished() != null) {
        jobs.resource(job).withPropagationPolicy(DeletionPropagation.FOREGROUND).delete();
      }
    }
  }

  /// Deletes the NodeWright, which uninstalls the package.
  void delete() {
    expect(UNINSTALL);
    cluster.delete(nodeWright());
  }

  /// Creates the NodeWright again as soon as it is gone, while its Jobs are still being collected.
  void recreate() {
    delete();
    create();
    awaitComplete("a re-creation");
  }

  void awaitComplete(String action) {
    cluster.until(
        "%s is complete on %s after %s, with the stage runs %s"
            .formatted(name, node, action, expectedRuns),
        // In this order, a status from before the action cannot satisfy the wait.
        () -> everyStageRan() && nodeComplete() && nodeWrightComplete());
    assertEquals(expectedRuns, runs(), "stage runs on %s after %s".formatted(node, action));
  }

  /// How often each stage has run on the node.
  Map<String, Integer> runs() {
    Map<String, Integer> runs = new TreeMap<>();
    cluster
        .steps()
        .all()
        .forEach(
            (step, count) -> {
              List<String> words = List.of(step.split(" ", -1));
              if (words.getFirst().equals(node)) {
                runs.merge(words.get(2), count, Math::max);
              }
            });
    return runs;
  }

  private void expect(List<String> stages) {
    stages.forEach(stage -> expectedRuns.merge(stage, 1, Integer::sum));
  }

  private boolean everyStageRan() {
    Map<String, Integer> runs = runs();
    return expectedRuns.entrySet().stream()
        .allMatch(stage -> runs.getOrDefault(stage.getKey(), 0) >= stage.getValue());
  }

  private boolean nodeComplete() {
    Node stored = node().require();
    Map<String, String> annotations = stored.getMetadata().getAnnotations();
    return annotations
            .getOrDefault(Keys.nodeState(name), "")
            .contains("\"stage\":\"post-interrupt\",\"state\":\"complete\"")
        && Status.COMPLETE.word().equals(annotations.get(Keys.status(name)))
        && !Boolean.TRUE.equals(stored.getSpec().getUnschedulable());
  }

  private boolean nodeWrightComplete() {
    NodeWright stored = nodeWright().require();
    PublishedStatus status = NodeWrightViews.of(stored).status();
    return status.status() == Status.COMPLETE
        && status.observedGeneration() == stored.getMetadata().getGeneration();
  }

  private void apply() {
    cluster.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          nodeSelectors: {matchLabels: {kubernetes.io/hostname: %s}}
          packages:
            tuning:
              version: 1.0.0
              image: nodewright.local/tuning
              interrupt: {type: reboot}
              uninstall: {enabled: true}
              configMap: {tuning.conf: "%d"}
              configInterrupts: {tuning.conf: {type: reboot}}
        """
            .formatted(name, node, config));
  }

  private Resource<NodeWright> nodeWright() {
    return cluster.client().resources(NodeWright.class).withName(name);
  }

  private Resource<Node> node() {
    return cluster.client().nodes().withName(node);
  }
}
