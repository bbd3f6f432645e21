package io.nodewright.controller.action;

import io.fabric8.kubernetes.client.KubernetesClientException;

/// What the failure of a create means.
enum CreateFailure {
  /// The name is taken.
  EXISTS,
  /// Rejected by quota, admission or validation.
  REFUSED,
  /// A transient failure.
  OTHER;

  static CreateFailure answer(KubernetesClientException e) {
    return switch (e.getCode()) {
      case 409 -> EXISTS;
      // 404: the namespace is not there.
      case 400, 403, 404, 413, 422 -> REFUSED;
      default -> OTHER;
    };
  }
}
