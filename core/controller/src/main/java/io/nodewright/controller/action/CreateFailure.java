package io.nodewright.controller.action;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.port.RequestFailure;

/// Classifies the error of a create request.
enum CreateFailure {
  /// An object with this name already exists.
  EXISTS,
  /// Rejected by quota, admission or validation.
  REFUSED,
  /// A transient failure.
  OTHER;

  static CreateFailure of(KubernetesClientException e) {
    return switch (e.getCode()) {
      case 409 -> EXISTS;
      // 404 means that the namespace does not exist.
      case 400, 403, 404, 413, 422 -> REFUSED;
      default -> RequestFailure.of(e).webhookDown() ? REFUSED : OTHER;
    };
  }
}
