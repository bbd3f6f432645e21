package io.nodewright.simulation.server;

import java.util.Optional;

/// The eviction subresource of Pods.

public interface Evictor {

  /// Deletes a Pod if its disruption budget allows it.
  ///
  /// @throws ApiFailure 404; 409 if the Pod has another UID; 429 if the budget does not allow it
  void evict(ApiClient client, String pod, DeleteRequest deletion);

  /// A dry run: the budget's refusal, or empty if the Pod could be evicted.
  Optional<String> refusal(String pod);
}
