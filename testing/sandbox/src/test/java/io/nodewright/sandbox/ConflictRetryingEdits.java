package io.nodewright.sandbox;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.function.UnaryOperator;

/// Edits objects that controllers also write, retrying on resourceVersion conflicts.
public final class ConflictRetryingEdits {

  private static final int CONFLICT = 409;
  private static final int TRIES = 20;

  private ConflictRetryingEdits() {}

  /// Applies `change` to the stored object.
  ///
  /// @param change called again with the latest version after each conflict
  public static <T extends HasMetadata> T edit(Resource<T> resource, UnaryOperator<T> change) {
    for (int i = 1; ; i++) {
      try {
        return resource.edit(change);
      } catch (KubernetesClientException e) {
        if (e.getCode() != CONFLICT || i == TRIES) {
          throw e;
        }
      }
    }
  }

  public static void cordon(KubernetesClient client, String node) {
    edit(
        client.nodes().withName(node),
        stored -> stored.toBuilder().editSpec().withUnschedulable(true).endSpec().build());
  }
}
