/// Silences the alerts of nodes that are down for maintenance. It reads those nodes from the status
/// of each MaintenancePolicy and writes only to Alertmanager, so it cannot block a rollout.
@NullMarked
package io.nodewright.operator.silences;

import org.jspecify.annotations.NullMarked;
