/// Runs a real etcd, kube-apiserver and kube-controller-manager on free ports of 127.0.0.1, with
/// generated certificates, log files and readiness checks. Tests can stop and restart the API
/// server to simulate an outage.
@NullMarked
package io.nodewright.sandbox.controlplane;

import org.jspecify.annotations.NullMarked;
