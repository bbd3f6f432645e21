package io.nodewright.sandbox.controlplane;

import java.nio.file.Path;
import java.time.Duration;

/// Settings for starting a control plane.
///
/// @param folder the sandbox directory, for data, keys, logs and PID files
/// @param nodeGrace how long a node may miss heartbeats before it is marked not ready
/// @param audit whether the API server logs each request to [#auditLog]
/// @param reach the API server's external address, if any, and the Service CIDR
public record ControlPlaneSettings(
    Path folder,
    Path binaries,
    Duration nodeGrace,
    boolean audit,
    boolean scheduler,
    ClusterNetwork reach) {

  /// The audit log: one JSON object per line for each completed request, without bodies.
  public Path auditLog() {
    return folder.resolve("logs/audit.log");
  }

  Path auditPolicy() {
    return folder.resolve("audit-policy.yaml");
  }
}
