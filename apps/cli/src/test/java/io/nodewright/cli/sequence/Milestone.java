package io.nodewright.cli.sequence;

/// A point in a rollout that the test waits for before it performs the next user action.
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
  /// The NodeWright is Ready, or blocked by a closed maintenance window or a failing upgrade.
  SETTLED
}
