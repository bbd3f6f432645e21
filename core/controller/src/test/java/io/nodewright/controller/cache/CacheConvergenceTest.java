package io.nodewright.controller.cache;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Named.named;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.cache.CacheModel.Stored;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No order of responses, watch events and lists leaves a cache different from the API server.
class CacheConvergenceTest {
  private static final int SEEDS = Integer.getInteger("cache.seeds", 1_000);
  private static final int STEPS = 40;

  /// `{}`, compressed and in base64.
  private static final String NO_PACKAGES = "H4sIAAAAAAACA6uuBQBDv6ajAgAAAA==";

  record Kind<T extends HasMetadata, V>(ViewMapper<T, V> mapper, Function<Stored, T> shape) {
    T object(Stored stored) {
      T object = shape.apply(stored);
      object.setMetadata(
          new ObjectMetaBuilder(object.getMetadata())
              .withName(stored.name())
              .withUid(stored.uid())
              .withResourceVersion(Long.toString(stored.version()))
              .withGeneration(stored.version())
              .addToLabels(Keys.NAME, "nw")
              .addToLabels(Keys.NODE_METADATA, "nw")
              .addToLabels("version", Long.toString(stored.version()))
              .build());
      return object;
    }
  }

  static Stream<Named<Kind<?, ?>>> caches() {
    Caches caches = TestCaches.empty();
    return Stream.of(
        kind("Nodes", caches.nodes().mapper(), _ -> new Node()),
        kind("NodeWrights", caches.nodeWrights().mapper(), CacheConvergenceTest::nodeWright),
        kind("DeploymentPolicies", caches.policies().mapper(), _ -> new DeploymentPolicy()),
        kind(
            "MaintenancePolicies",
            new MaintenancePolicyCache.PolicyMapper(),
            _ -> new MaintenancePolicy()),
        kind(
            "Jobs",
            caches.jobs().mapper(),
            each -> TestJobs.job(each.finished() ? "Complete" : "")),
        kind(
            "pods",
            caches.attempts().mapper(),
            each -> TestJobs.pod(each.finished() ? "Failed" : "Running")),
        kind("package ConfigMaps", caches.configMaps().mapper(), CacheConvergenceTest::configMap),
        kind("node ConfigMaps", caches.metadata().mapper(), CacheConvergenceTest::configMap),
        kind("revisions", caches.revisions().mapper(), _ -> revision()));
  }

  @ParameterizedTest
  @MethodSource("caches")
  <T extends HasMetadata, V> void theCacheEndsEqualToTheServer(Kind<T, V> kind) {
    for (int seed = 0; seed < SEEDS; seed++) {
      CacheModel<T, V> model = new CacheModel<>(seed, kind.mapper(), kind::object);
      model.run(STEPS);

      String replay = "seed " + seed + ":\n" + model.history();
      CacheModel.Result<V> result = model.result();
      assertEquals(result.stored().keySet(), result.cached().keySet(), replay);
      result
          .stored()
          .forEach(
              (name, view) ->
                  assertEquals(
                      ViewMapper.Difference.NONE,
                      kind.mapper().difference(requireNonNull(result.cached().get(name)), view),
                      replay));
      assertEquals(List.of(), model.unconfirmed(), replay);
    }
  }

  private static <T extends HasMetadata, V> Named<Kind<?, ?>> kind(
      String name, ViewMapper<T, V> mapper, Function<Stored, T> shape) {
    return named(name, new Kind<>(mapper, shape));
  }

  private static NodeWright nodeWright(Stored stored) {
    NodeWright nodeWright = new NodeWright();
    nodeWright.getMetadata().setFinalizers(stored.finished() ? List.of() : List.of(Keys.FINALIZER));
    return nodeWright;
  }

  private static ConfigMap configMap(Stored stored) {
    ConfigMap map = new ConfigMap();
    map.setMetadata(
        new ObjectMetaBuilder()
            .withAnnotations(
                Map.of(
                    Keys.PACKAGE_NAME, "aide",
                    Keys.PACKAGE_VERSION, "1.0.0",
                    Keys.NODE_NAME, "n1",
                    Keys.PACKAGES, Long.toString(stored.version())))
            .build());
    return map;
  }

  private static ControllerRevision revision() {
    ControllerRevision revision = new ControllerRevision();
    revision.setData(Map.of("packages.json.gz", NO_PACKAGES));
    return revision;
  }
}
