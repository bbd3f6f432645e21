package io.nodewright.cli.support;

import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.nodewright.api.Keys;
import io.nodewright.api.resource.ControllerRevisions;
import io.nodewright.cli.cluster.ApiClient;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A collection of objects that becomes one file of the bundle.
record ResourceCollection(String name, String path) {
  private static final String REVISIONS = "controllerrevisions";
  private static final String OPERATOR = "control-plane=controller-manager";

  /// The collections that hold packages' `env` and `configMap` values, from the current spec or
  /// earlier ones.
  static List<ResourceCollection> withValues(String namespace) {
    return List.of(
        custom("nodewrights"),
        owned("/apis/apps/v1", namespace, REVISIONS),
        owned("/api/v1", namespace, "configmaps"),
        owned("/apis/batch/v1", namespace, "jobs"),
        packagePods(namespace));
  }

  static List<ResourceCollection> others(String namespace) {
    return List.of(
        custom("deploymentpolicies"),
        custom("maintenancepolicies"),
        new ResourceCollection("nodes", "/api/v1/nodes"),
        new ResourceCollection("poddisruptionbudgets", "/apis/policy/v1/poddisruptionbudgets"),
        new ResourceCollection(
            "operator-deployments", labeled("/apis/apps/v1", namespace, "deployments", OPERATOR)),
        operatorPods(namespace));
  }

  static ResourceCollection packagePods(String namespace) {
    return owned("/api/v1", namespace, "pods");
  }

  static ResourceCollection operatorPods(String namespace) {
    return new ResourceCollection("operator-pods", labeled("/api/v1", namespace, "pods", OPERATOR));
  }

  /// The events of cluster-scoped objects, and the events in the operator's namespace.
  static List<ResourceCollection> events(String namespace) {
    return List.of(
        new ResourceCollection(
            "cluster",
            "/api/v1/namespaces/default/events?fieldSelector="
                + ApiClient.encoded("involvedObject.namespace=")),
        new ResourceCollection(
            "operator-namespace", "/api/v1/namespaces/" + namespace + "/events"));
  }

  private static ResourceCollection custom(String resource) {
    return new ResourceCollection(resource, "/apis/" + Keys.GROUP_VERSION + "/" + resource);
  }

  private static ResourceCollection owned(String group, String namespace, String resource) {
    return new ResourceCollection(resource, labeled(group, namespace, resource, Keys.NAME));
  }

  private static String labeled(String group, String namespace, String resource, String selector) {
    return "%s/namespaces/%s/%s?labelSelector=%s"
        .formatted(group, namespace, resource, ApiClient.encoded(selector));
  }

  /// Passes each object to `each`. In a ControllerRevision, a `packages` field replaces the
  /// compressed `data`.
  void read(ApiClient api, Consumer<JsonNode> each) {
    api.items(
        path,
        item -> {
          if (name.equals(REVISIONS) && item instanceof ObjectNode object) {
            ControllerRevision revision = new ControllerRevision();
            revision.setData(object.remove("data"));
            ControllerRevisions.packages(revision)
                .ifPresent(packages -> object.set("packages", packages));
          }
          each.accept(item);
        });
  }
}
