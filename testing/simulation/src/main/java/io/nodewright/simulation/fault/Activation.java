package io.nodewright.simulation.fault;

/// What a host needs before a package's new files take effect.
public enum Activation {
  /// The package's interrupt. This is the default.
  INTERRUPT,
  /// Nothing: `config` reloads them.
  LIVE,
  /// A `config` that runs without workloads.
  DRAIN,
  /// Like [#INTERRUPT], but the host can tell only once it has the files.
  LATE_INTERRUPT,
  /// Like [#DRAIN], but the host can tell only once it has the files.
  LATE_DRAIN,
  /// Any of the above, depending on the version and config.
  VARYING
}
