package io.nodewright.operator.permissions;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ServiceReference;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.Keys;
import java.util.List;

/// Checks the operator's own permissions with SelfSubjectAccessReviews, which any ServiceAccount
/// may create.
final class SelfAccessReviews {

  private final KubernetesClient client;

  SelfAccessReviews(KubernetesClient client) {
    this.client = client;
  }

  /// @throws io.fabric8.kubernetes.client.KubernetesClientException if the request fails
  boolean allows(Permission permission) {
    int slash = permission.resource().indexOf('/');
    SelfSubjectAccessReview asked =
        new SelfSubjectAccessReviewBuilder()
            .withNewSpec()
            .withNewResourceAttributes()
            .withGroup(permission.group())
            .withResource(
                slash < 0 ? permission.resource() : permission.resource().substring(0, slash))
            .withSubresource(slash < 0 ? null : permission.resource().substring(slash + 1))
            .withVerb(permission.verb())
            .withNamespace(permission.namespace().isEmpty() ? null : permission.namespace())
            .withName(permission.name().isEmpty() ? null : permission.name())
            .endResourceAttributes()
            .endSpec()
            .build();
    SelfSubjectAccessReview answer =
        client.authorization().v1().selfSubjectAccessReview().create(asked);
    return answer.getStatus() != null && Boolean.TRUE.equals(answer.getStatus().getAllowed());
  }

  /// Names of the ValidatingWebhookConfigurations that have our label and call the Service.
  List<String> validating(String namespace, String service) {
    return client
        .admissionRegistration()
        .v1()
        .validatingWebhookConfigurations()
        .withLabel(Keys.WEBHOOK_CONFIG)
        .list()
        .getItems()
        .stream()
        .filter(
            each ->
                each.getWebhooks().stream()
                    .anyMatch(entry -> calls(entry.getClientConfig(), namespace, service)))
        .map(each -> each.getMetadata().getName())
        .toList();
  }

  /// Names of the MutatingWebhookConfigurations that have our label and call the Service.
  List<String> mutating(String namespace, String service) {
    return client
        .admissionRegistration()
        .v1()
        .mutatingWebhookConfigurations()
        .withLabel(Keys.WEBHOOK_CONFIG)
        .list()
        .getItems()
        .stream()
        .filter(
            each ->
                each.getWebhooks().stream()
                    .anyMatch(entry -> calls(entry.getClientConfig(), namespace, service)))
        .map(each -> each.getMetadata().getName())
        .toList();
  }

  private static boolean calls(WebhookClientConfig entry, String namespace, String service) {
    ServiceReference called = entry.getService();
    return called != null
        && namespace.equals(called.getNamespace())
        && service.equals(called.getName());
  }
}
