package io.nodewright.sandbox.pod;

import java.util.Map;
import java.util.Optional;

/// The ConfigMaps, Secrets and ServiceAccount tokens that pods refer to.
public interface PodReferenceSource {
  /// The data of a ConfigMap; empty if it does not exist.
  Optional<Map<String, byte[]>> configMap(String namespace, String name);

  /// The data of a Secret; empty if it does not exist.
  Optional<Map<String, byte[]>> secret(String namespace, String name);

  /// A new token for a ServiceAccount; empty if none can be issued, such as for a missing account.
  Optional<byte[]> serviceAccountToken(String namespace, String account);
}
