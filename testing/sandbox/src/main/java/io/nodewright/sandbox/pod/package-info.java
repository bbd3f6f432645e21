/// Runs a pod's containers as local processes. Resolves their environment, sets up their volumes
/// like a kubelet, and starts them in the node's namespaces. The pod spec is not rewritten:
/// containers see the paths, mounts and arguments that it specifies.
@NullMarked
package io.nodewright.sandbox.pod;

import org.jspecify.annotations.NullMarked;
