package io.nodewright.simulation.server;

public enum PatchKind {
  /// JSON Patch (RFC 6902): a list of operations that is applied atomically.
  JSON,
  /// JSON Merge Patch (RFC 7386).
  MERGE,
  /// Kubernetes' strategic merge patch: list elements are matched by their merge key.
  STRATEGIC
}
