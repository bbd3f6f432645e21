package io.nodewright.operator.admission;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.Client;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.nodewright.api.admission.PolicyPresence;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.resource.PolicyViews;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.PolicyView;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Uncached reads for the webhooks, because a cache could miss a newly created object.
final class LiveLookups {

  /// Well within the API server's 10 s webhook timeout.
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final KubernetesClient client;

  LiveLookups(Client client) {
    this.client =
        client
            .newClient(
                new RequestConfigBuilder()
                    .withRequestTimeout((int) TIMEOUT.toMillis())
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .adapt(KubernetesClient.class);
  }

  PolicyPresence policy(String name) {
    try {
      return client.resources(DeploymentPolicy.class).withName(name).get() == null
          ? PolicyPresence.MISSING
          : PolicyPresence.PRESENT;
    } catch (KubernetesClientException e) {
      return PolicyPresence.UNKNOWN;
    }
  }

  /// @throws KubernetesClientException if the read fails
  Optional<PolicyView> deploymentPolicy(String name) {
    return Optional.ofNullable(client.resources(DeploymentPolicy.class).withName(name).get())
        .map(PolicyViews::of);
  }

  /// All MaintenancePolicies; none if the CRD is missing or RBAC forbids listing them.
  ///
  /// @throws KubernetesClientException if the read fails otherwise
  List<MaintenancePolicyView> maintenancePolicies() {
    try {
      return client.resources(MaintenancePolicy.class).list().getItems().stream()
          .map(MaintenancePolicies::view)
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
          || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return List.of();
      }
      throw e;
    }
  }

  /// @throws KubernetesClientException if the read fails
  Optional<Node> node(String name) {
    return Optional.ofNullable(client.nodes().withName(name).get());
  }

  /// Names of the NodeWrights that reference the DeploymentPolicy.
  ///
  /// @throws KubernetesClientException if the list fails
  List<String> usersOf(String policy) {
    return client.resources(NodeWright.class).list().getItems().stream()
        .filter(each -> references(each.getSpec(), policy))
        .map(each -> each.getMetadata().getName())
        .toList();
  }

  /// Reads an API path. Returns Jackson's `MissingNode` if it is not found.
  JsonNode json(String path) {
    return JsonMapper.shared().readTree(NullDefaults.text(client.raw(path)));
  }

  private static boolean references(NodeWrightSpec spec, String policy) {
    return spec != null && policy.equals(spec.deploymentPolicy());
  }
}
