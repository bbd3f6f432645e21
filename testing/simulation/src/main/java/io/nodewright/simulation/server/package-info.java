/// A model of etcd and the API server: stored objects, resourceVersions, conditional writes,
/// deletion, watches and size limits.
@NullMarked
package io.nodewright.simulation.server;

import org.jspecify.annotations.NullMarked;
