/// Simulated machines: a kubelet that runs Pods, and a host that records which package stages
/// actually ran.
@NullMarked
package io.nodewright.simulation.node;

import org.jspecify.annotations.NullMarked;
