/// Creates a cluster with kubeadm, and upgrades it with the `kubeadm-upgrade` sample. Unlike in the
/// other scenarios, the control plane runs on a node, so it restarts under the operator.
@NullMarked
package io.nodewright.e2e.kubeadm;

import org.jspecify.annotations.NullMarked;
