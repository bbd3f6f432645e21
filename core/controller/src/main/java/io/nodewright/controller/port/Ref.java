package io.nodewright.controller.port;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The address of an object.
///
/// @param namespace empty for cluster-scoped kinds
/// @param subresource empty for the object itself
public record Ref<T extends HasMetadata>(
    Class<T> type, String namespace, String name, String subresource) {
  public static Ref<Node> node(String name) {
    return new Ref<>(Node.class, "", name, "");
  }

  public static Ref<NodeWright> nodeWright(String name) {
    return new Ref<>(NodeWright.class, "", name, "");
  }

  public static Ref<Job> job(String namespace, String name) {
    return new Ref<>(Job.class, namespace, name, "");
  }

  public static Ref<Pod> pod(String namespace, String name) {
    return new Ref<>(Pod.class, namespace, name, "");
  }

  public static Ref<ConfigMap> configMap(String namespace, String name) {
    return new Ref<>(ConfigMap.class, namespace, name, "");
  }

  public Ref<T> status() {
    return new Ref<>(type, namespace, name, "status");
  }

  /// The REST path, such as `/api/v1/nodes/gpu1/status`.
  public String path() {
    String version = HasMetadata.getApiVersion(type);
    return Stream.of(
            version.contains("/") ? "/apis" : "/api",
            version,
            namespace.isEmpty() ? "" : "namespaces/" + namespace,
            HasMetadata.getPlural(type),
            name,
            subresource)
        .filter(segment -> !segment.isEmpty())
        .collect(Collectors.joining("/"));
  }
}
