package io.nodewright.api.admission;

/// Whether a DeploymentPolicy exists.
public enum PolicyPresence {
  PRESENT,
  MISSING,
  /// The lookup failed.
  UNKNOWN
}
