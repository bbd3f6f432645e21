package io.nodewright.systemtest.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.legacy.LegacyKeys;
import io.nodewright.api.legacy.LegacyKind;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The mirror of the Skyhook API, and the migration, behind a faulty network.
@Tag("slow")
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class FaultyNetworkMirrorTest {
  private static final int ROUNDS = 8;
  private static final String STATE =
      """
      {"motd|1.0.0":{"name":"motd","version":"1.0.0","image":"example/motd","stage":"config","state":"complete"}}""";

  private final ProxiedCluster cluster = new ProxiedCluster(1);

  FaultyNetworkMirrorTest() throws IOException, GeneralSecurityException {}

  @AfterAll
  void close() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void anObjectThatIsRecreatedWhileItsWatchLagsIsMirroredAgain(LegacyKind kind) {
    create(kind, "lagging", "", 1);
    awaitMirrored(kind, "lagging", 1);
    for (int count = 2; count <= ROUNDS; count++) {
      try (var _ = cluster.proxy().holdWatches(kind.plural())) {
        cluster.delete(source(kind, "lagging"));
        create(kind, "lagging", "", count);
      }
      awaitMirrored(kind, "lagging", count);
    }
  }

  /// Legacy DeploymentPolicies have no finalizer.
  @Test
  void eachDeletedSkyhookLosesItsFinalizerAndItsSuccessorIsMirrored() {
    LegacyKind kind = LegacyKind.SKYHOOK;
    for (int count = 1; count <= ROUNDS; count++) {
      create(kind, "finalized", Keys.LEGACY_FINALIZER, count);
      awaitMirrored(kind, "finalized", count);
      cluster.delete(source(kind, "finalized"));
    }
  }

  @Test
  void theNodeStateOfARecreatedSkyhookIsAdoptedWithoutARerun() {
    Map<String, String> annotations = Map.of(LegacyKeys.of(Keys.nodeState("adopted")), STATE);
    Map<String, Object> metadata =
        Map.of("labels", Map.of("pool", "adopted"), "annotations", annotations);
    cluster
        .client()
        .nodes()
        .withName("hollow-0")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            JsonMapper.shared().writeValueAsString(Map.of("metadata", metadata)));

    create(LegacyKind.SKYHOOK, "adopted", Keys.LEGACY_FINALIZER, 1);
    cluster.delete(source(LegacyKind.SKYHOOK, "adopted"));
    create(LegacyKind.SKYHOOK, "adopted", Keys.LEGACY_FINALIZER, 2);

    awaitMirrored(LegacyKind.SKYHOOK, "adopted", 2);
    cluster.until(
        "the adopted node is complete",
        () ->
            target(LegacyKind.SKYHOOK, "adopted")
                .at("/status/completeNodes")
                .asString("")
                .equals("1/1"));
    assertEquals(Map.of(), cluster.steps().all());
  }

  /// @param count the budget, which tells the objects of one name apart
  private void create(LegacyKind kind, String name, String finalizer, int count) {
    String spec =
        switch (kind) {
          case POLICY -> "{default: {budget: {count: %d}}}".formatted(count);
          case SKYHOOK ->
              """
              {interruptionBudget: {count: %d}, nodeSelectors: {matchLabels: {pool: %s}}, \
              packages: {motd: {version: 1.0.0, image: example/motd}}}"""
                  .formatted(count, name);
        };
    cluster.apply(
        """
        apiVersion: %s
        kind: %s
        metadata: {name: %s, finalizers: [%s]}
        spec: %s
        """
            .formatted(LegacyKind.API_VERSION, kind.kind(), name, finalizer, spec));
  }

  private void awaitMirrored(LegacyKind kind, String name, int count) {
    String pointer =
        switch (kind) {
          case POLICY -> "/spec/default/budget/count";
          case SKYHOOK -> "/spec/interruptionBudget/count";
        };
    cluster.until(
        "the mirror of %s %s has a budget of %d".formatted(kind.kind(), name, count),
        () -> target(kind, name).at(pointer).asInt(0) == count);
  }

  private Resource<GenericKubernetesResource> source(LegacyKind kind, String name) {
    return cluster
        .client()
        .genericKubernetesResources(LegacyKind.API_VERSION, kind.kind())
        .withName(name);
  }

  private JsonNode target(LegacyKind kind, String name) {
    String stored = cluster.client().raw(kind.targetPath() + "/" + name);
    return JsonMapper.shared().readTree(stored == null ? "{}" : stored);
  }
}
