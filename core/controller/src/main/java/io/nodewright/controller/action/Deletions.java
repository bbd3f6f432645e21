package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import java.net.HttpURLConnection;
import java.util.Optional;

/// Deletes objects under a UID precondition.
final class Deletions {
  private final KubeApi api;

  Deletions(KubeApi api) {
    this.api = api;
  }

  /// Deletes the object. Returns it if finalizers delay the deletion, or empty if it is gone. Fails
  /// with 409 if the name now belongs to an object with another UID.
  <T extends HasMetadata> Optional<T> delete(Ref<T> ref, String uid) {
    return send(ref, options(uid).build());
  }

  /// Like [#delete], but the name stays taken until the object's dependents are gone.
  <T extends HasMetadata> Optional<T> deleteInForeground(Ref<T> ref, String uid) {
    return send(ref, options(uid).withPropagationPolicy("Foreground").build());
  }

  /// Like [#delete], for a Job, which by default would orphan its pods.
  <T extends HasMetadata> Optional<T> deleteInBackground(Ref<T> ref, String uid) {
    return send(ref, options(uid).withPropagationPolicy("Background").build());
  }

  private static DeleteOptionsBuilder options(String uid) {
    return new DeleteOptionsBuilder().withNewPreconditions().withUid(uid).endPreconditions();
  }

  private <T extends HasMetadata> Optional<T> send(Ref<T> ref, DeleteOptions options) {
    try {
      return api.delete(ref, options);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
