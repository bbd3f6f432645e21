package io.nodewright.cli.sequence;

/// The point in a rollout, after the previous user action, at which the next action is performed.
///
/// The constants are in the order in which a node reaches them. Reaching a later one also ends the
/// wait for an earlier one, because not every change passes through all of them.
enum Milestone {
  IMMEDIATELY,
  NODE_CORDONED,
  /// An `apply`, `upgrade` or `uninstall` step has run.
  INSTALL_STEP_RAN,
  CONFIG_STEP_RAN,
  /// A host received a reboot or service restart command.
  HOST_INTERRUPTED,
  NODE_UNCORDONED,
  /// The NodeWright is Ready, or is stopped by a closed window or a failing version.
  SETTLED
}
