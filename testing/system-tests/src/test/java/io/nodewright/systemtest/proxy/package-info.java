/// Runs the operator as the chart ships it behind a [FaultyProxy], which delays responses and
/// watches independently and cuts connections. This covers what the simulator replaces: the HTTP
/// client, informers, threads, leader election and the loops beside the reconciler. The tests see
/// only the cluster, the nodes and the operator's endpoints.
@NullMarked
package io.nodewright.systemtest.proxy;

import org.jspecify.annotations.NullMarked;
