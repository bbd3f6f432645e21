package io.nodewright.cli.sequence;

/// When an action happens, counted from the previous action.
///
/// The constants are in the order in which a node reaches them. A later moment also ends the wait
/// for an earlier one, because not every change passes through all of them.
enum Moment {
  IMMEDIATELY,
  NODE_CORDONED,
  /// An `apply`, `upgrade` or `uninstall` step has run.
  INSTALL_STEP_RAN,
  CONFIG_STEP_RAN,
  /// A host was told to reboot or to restart a service.
  HOST_INTERRUPTED,
  NODE_UNCORDONED,
  /// The NodeWright is Ready, or is stopped by a closed window or a failing version.
  SETTLED
}
