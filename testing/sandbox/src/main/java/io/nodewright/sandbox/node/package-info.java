/// Registers a sandbox's Nodes and sends their heartbeats. Like a kubelet, each node renews its
/// lease and reports that it is ready again after an outage. One timer thread schedules all
/// renewals, spread evenly over the period.
@NullMarked
package io.nodewright.sandbox.node;

import org.jspecify.annotations.NullMarked;
