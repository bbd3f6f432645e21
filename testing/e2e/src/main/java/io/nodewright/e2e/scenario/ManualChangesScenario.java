package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ConfigMapList;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Makes manual changes during a rollout: restores a ConfigMap from a backup, deletes a running
/// Job, changes config, removes a package and corrupts the webhook certificate. Each exercises an
/// RBAC permission that no other scenario needs.
public record ManualChangesScenario(RealCluster cluster) {
  private static final String NAME = "by-hand";
  private static final String PREFIX = "nodewright.nvidia.com/";
  private static final String SECRET = "webhook-cert";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// Two packages for one node: `word` writes its configured message to the host, and `slow` hangs.
  private static final String PACKAGES =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: by-hand}
      spec:
        nodeSelectors: {matchLabels: {kubernetes.io/hostname: ON}}
        packages:
          word: {version: 1.0.0, image: MOTD, configMap: {message: "WORD"}}
          slow: {version: 1.0.0, image: TROUBLE, configMap: {kind: hangs}}
      """;

  private static final String IDLE =
      "    idle: {version: 1.0.0, image: TROUBLE, configMap: {kind: none}}\n";

  /// Runs the scenario, deletes its NodeWright and returns a one-line summary.
  public String run() throws IOException {
    NodeWrightClient all = new NodeWrightClient(cluster);
    RealNode node = cluster.nodes().getFirst();
    restore();
    all.apply(packages(node, "First.", IDLE));
    await("the ConfigMap without an owner was adopted, and has the new data", this::adopted);
    await("the host has the first config", () -> motdContains(node, "First."));
    deletedJob();
    all.apply(packages(node, "Second.", IDLE));
    await("the host has the second config", () -> motdContains(node, "Second."));
    all.apply(packages(node, "Second.", ""));
    await("the ConfigMap of the removed package is deleted", () -> map() == null);
    certificate();
    all.delete(NAME);
    await("the NodeWright is gone", () -> !all.names().contains(NAME));
    return "a ConfigMap adopted, a deleted Job run again, config changed, a package removed,"
        + " a certificate reissued";
  }

  /// Creates the `idle` package's ConfigMap as if restored from a backup: old data and no owner.
  private void restore() {
    maps()
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName(NAME + "-idle-1.0.0")
                .withLabels(Map.of(PREFIX + "name", NAME))
                .withAnnotations(
                    Map.of(
                        PREFIX + "name", NAME,
                        PREFIX + "Package.Name", "idle",
                        PREFIX + "Package.Version", "1.0.0"))
                .endMetadata()
                .withData(Map.of("kind", "older"))
                .build())
        .create();
  }

  private boolean adopted() {
    ConfigMap map = map();
    return map != null
        && !map.getMetadata().getOwnerReferences().isEmpty()
        && map.getData().equals(Map.of("kind", "none"));
  }

  /// Deletes a running Job. The operator must confirm the deletion with an uncached read, then
  /// rerun the stage.
  private void deletedJob() {
    await("the slow package's Job runs", () -> !slowJobs().isEmpty());
    String uid = slowJobs().getFirst().getMetadata().getUid();
    cluster.client().resource(slowJobs().getFirst()).delete();
    await(
        "the Job that was deleted runs again",
        () -> slowJobs().stream().anyMatch(job -> !job.getMetadata().getUid().equals(uid)));
  }

  private List<Job> slowJobs() {
    return cluster
        .client()
        .batch()
        .v1()
        .jobs()
        .inNamespace(HelmRelease.NAMESPACE)
        .list()
        .getItems()
        .stream()
        .filter(job -> job.getMetadata().getName().startsWith(NAME + "-slow-"))
        .toList();
  }

  /// Empties the webhook certificate and waits for the operator to issue a new one.
  private void certificate() {
    cluster
        .client()
        .secrets()
        .inNamespace(HelmRelease.NAMESPACE)
        .withName(SECRET)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\":{\"tls.crt\":\"\"}}");
    await(
        "there is a certificate again",
        () -> {
          Secret now =
              cluster.client().secrets().inNamespace(HelmRelease.NAMESPACE).withName(SECRET).get();
          return now != null && !now.getData().getOrDefault("tls.crt", "").isEmpty();
        });
  }

  private static boolean motdContains(RealNode node, String word) {
    try {
      Path file = node.written("etc/motd.d/50-nodewright-word");
      return Files.exists(file) && Files.readString(file).contains(word);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String packages(RealNode node, String word, String more) {
    return (PACKAGES + more)
        .replace("ON", node.name())
        .replace("MOTD", TestImages.repository("motd"))
        .replace("TROUBLE", TestImages.repository("trouble"))
        .replace("WORD", word);
  }

  private void await(String what, BooleanSupplier holds) {
    cluster.until(what, TIMEOUT, holds);
  }

  private @Nullable ConfigMap map() {
    return maps().withName(NAME + "-idle-1.0.0").get();
  }

  private NonNamespaceOperation<ConfigMap, ConfigMapList, Resource<ConfigMap>> maps() {
    return cluster.client().configMaps().inNamespace(HelmRelease.NAMESPACE);
  }
}
