package io.nodewright.simulation.server;

import java.util.Optional;

/// The eviction subresource of Pods.

public interface Evictor {

  /// Deletes a Pod if its disruption budget allows it.
  ///
  /// @throws ApiFailure 404; 409 if the Pod has another UID; 429 if the budget does not allow it
  void evict(ApiClient client, String pod, DeleteRequest deletion);

  /// Dry-runs an eviction. Returns why a PodDisruptionBudget forbids it, or empty if none does.
  Optional<String> refusal(String pod);
}
