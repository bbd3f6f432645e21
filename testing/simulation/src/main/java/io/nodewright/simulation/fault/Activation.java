package io.nodewright.simulation.fault;

/// What a host needs before a package's new files take effect.
public enum Activation {
  /// The package's reboot or service restart. This is the default.
  INTERRUPT,
  /// Nothing: the `config` stage reloads the files.
  LIVE,
  /// A drain, so that the `config` stage runs without workloads.
  DRAIN,
  /// Like [#INTERRUPT], but `needs-interrupt` reports it only after the files are written.
  LATE_INTERRUPT,
  /// Like [#DRAIN], but `needs-interrupt` reports it only after the files are written.
  LATE_DRAIN,
  /// Any of the above, depending on the version and config.
  VARYING
}
