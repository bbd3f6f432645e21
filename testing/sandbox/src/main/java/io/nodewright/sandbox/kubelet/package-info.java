/// A simulated kubelet. It runs a pod's init containers in order and then its regular containers,
/// restarts them with back-off, terminates them and reports the pod's status. Execution is
/// delegated to a [ContainerRuntime], so hollow nodes and nodes with real processes share this
/// code. One watch serves all nodes of a sandbox.
@NullMarked
package io.nodewright.sandbox.kubelet;

import org.jspecify.annotations.NullMarked;
