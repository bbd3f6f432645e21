/// Silences the alerts of nodes that are down for maintenance. It follows the slots in the
/// policies' statuses and writes only to Alertmanager, so it cannot hold a rollout.
@NullMarked
package io.nodewright.operator.silences;

import org.jspecify.annotations.NullMarked;
