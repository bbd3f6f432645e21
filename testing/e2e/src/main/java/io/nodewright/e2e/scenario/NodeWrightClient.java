package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.nodewright.e2e.cluster.RealCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads and writes the test cluster's NodeWrights.
public record NodeWrightClient(RealCluster cluster) {
  private static final Duration ROLLOUT = Duration.ofMinutes(8);

  private static final ResourceDefinitionContext KIND =
      new ResourceDefinitionContext.Builder()
          .withGroup("nodewright.nvidia.com")
          .withVersion("v1alpha1")
          .withKind("NodeWright")
          .withPlural("nodewrights")
          .withNamespaced(false)
          .build();

  public void apply(String yaml) {
    cluster.apply(yaml);
  }

  public void delete(String name) {
    cluster.client().genericKubernetesResources(KIND).withName(name).delete();
  }

  public void eraseStatus(String name) {
    cluster
        .client()
        .genericKubernetesResources(KIND)
        .withName(name)
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": null}");
  }

  public void awaitComplete(String name) {
    cluster.until(
        "NodeWright " + name + " is complete; it is " + status(name),
        ROLLOUT,
        () -> status(name).equals("complete"));
  }

  /// Waits until the NodeWright is complete on at least `count` nodes.
  public void awaitSome(String name, int count) {
    cluster.until(
        "NodeWright %s is complete on %d nodes".formatted(name, count),
        ROLLOUT,
        () -> completeNodes(name) >= count);
  }

  public long completeNodes(String name) {
    return nodeStatuses(name).values().stream().filter("complete"::equals).count();
  }

  public int count() {
    return cluster.client().genericKubernetesResources(KIND).list().getItems().size();
  }

  /// The status of NodeWright `name`; empty when it has none yet.
  public String status(String name) {
    return text(read(name).get("status", "status"));
  }

  /// The message of a condition; empty if the NodeWright does not have it.
  public String message(String name, String type) {
    return condition(name, type, "message");
  }

  /// The reason of a condition; empty if the NodeWright does not have it.
  public String reason(String name, String type) {
    return condition(name, type, "reason");
  }

  private String condition(String name, String type, String field) {
    return read(name).get("status", "conditions") instanceof List<?> conditions
        ? conditions.stream()
            .flatMap(
                each ->
                    each instanceof Map<?, ?> map && type.equals(map.get("type"))
                        ? Stream.of(text(map.get(field)))
                        : Stream.empty())
            .findFirst()
            .orElse("")
        : "";
  }

  private Map<?, ?> nodeStatuses(String name) {
    return read(name).get("status", "nodeStatus") instanceof Map<?, ?> map ? map : Map.of();
  }

  private GenericKubernetesResource read(String name) {
    GenericKubernetesResource found =
        cluster.client().genericKubernetesResources(KIND).withName(name).get();
    return found == null ? new GenericKubernetesResource() : found;
  }

  private static String text(@Nullable Object value) {
    return value == null ? "" : value.toString();
  }

  public List<String> names() {
    return cluster.client().genericKubernetesResources(KIND).list().getItems().stream()
        .map(one -> one.getMetadata().getName())
        .toList();
  }
}
