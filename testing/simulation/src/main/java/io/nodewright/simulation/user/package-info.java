/// Simulated users, tools and machines. They perform a scenario's actions as kubectl and the plugin
/// would, subject to the webhook, and repair everything when the faults end.
@NullMarked
package io.nodewright.simulation.user;

import org.jspecify.annotations.NullMarked;
